package app

import (
	"errors"
	"io/fs"
	"strings"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/app/shell"
)

// This file has the parts of the input that the desktop and the browser share: the names of keys, the step
// of the wheel, and dropped files.

// wheelStep is the distance, in points, that one notch of the wheel scrolls. The page also counts
// in notches: see web/page/input.js.
const wheelStep = 48

// keyName returns the browser's code of a key without "Key" or "Digit". It returns "" for modifier
// keys. With Ctrl, a letter has the name that the keyboard's layout gives it, because no character
// reports it: the Z of a German keyboard has the code Y.
func keyName(k ebiten.Key, ctrl bool) string {
	switch k {
	case ebiten.KeyShift, ebiten.KeyShiftLeft, ebiten.KeyShiftRight, ebiten.KeyControl, ebiten.KeyControlLeft,
		ebiten.KeyControlRight, ebiten.KeyAlt, ebiten.KeyAltLeft, ebiten.KeyAltRight, ebiten.KeyMeta,
		ebiten.KeyMetaLeft, ebiten.KeyMetaRight:
		return ""
	case ebiten.KeyNumpadEnter:
		return "Enter"
	}
	if ctrl {
		letter := strings.ToUpper(ebiten.KeyName(k))
		if len(letter) == 1 && letter >= "A" && letter <= "Z" {
			return letter
		}
	}
	return strings.TrimPrefix(k.String(), "Digit")
}

// maxFile is the size limit of a dropped file, in bytes. The parser of scenarios has its own limit.
const maxFile = 64 << 20

var errTooLarge = errors.New("it is larger than 64 MB: a scenario is a short text")

// droppedFiles reads the first file that was dropped in this tick.
func droppedFiles() []shell.File {
	dropped := ebiten.DroppedFiles()
	if dropped == nil {
		return nil
	}
	var files []shell.File
	err := fs.WalkDir(dropped, ".", func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		f := shell.File{Name: e.Name()}
		if info, err := e.Info(); err == nil && info.Size() > maxFile {
			f.Err = errTooLarge
		} else {
			data, err := fs.ReadFile(dropped, path)
			f.Text, f.Err = string(data), err
		}
		files = append(files, f)
		return fs.SkipAll // one run is shown at a time
	})
	if err != nil {
		files = append(files, shell.File{Name: "The file", Err: err})
	}
	return files
}
