package app

import (
	"errors"
	"io/fs"
	"os"
	"strings"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/internal/format/link"
	"raftarium/viz/app/shell"
)

// This file contains the input code shared by desktop and browser: key names and dropped files.

// keyName returns k's browser key code without the "Key" or "Digit" prefix, or "" for a modifier. With Ctrl held no
// character is typed, so letters are named according to the keyboard layout instead: a German keyboard's Z key has the
// code Y, but is named Z.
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

// maxFileBytes limits the size of a dropped or chosen file. The scenario parser has its own limit.
const maxFileBytes = 64 << 20

var errTooLarge = errors.New("the file is larger than 64 MB, but a scenario is a short text file")

// droppedFiles reads the first file or link that was dropped in this tick.
func droppedFiles() []shell.File {
	if dropped := ebiten.DroppedFiles(); dropped != nil {
		return readDrop(dropped)
	}
	return nil
}

// readDrop reads the first file or link in dropped.
func readDrop(dropped fs.FS) (files []shell.File) {
	err := fs.WalkDir(dropped, ".", func(path string, e fs.DirEntry, err error) error {
		if len(files) > 0 { // only one run can be open
			files[0].HasCompanions = true
			return fs.SkipAll
		}
		if err != nil || e.IsDir() {
			return err
		}
		f := shell.File{Name: e.Name()}
		if onDisk, ok := e.(ebiten.AbsPather); ok {
			f.Path = onDisk.AbsPath()
		}
		if info, err := e.Info(); err == nil && info.Size() > maxFileBytes {
			f.Err = errTooLarge
		} else {
			data, err := fs.ReadFile(dropped, path)
			f.Text, f.Err = string(data), err
		}
		files = append(files, f)
		return nil
	})
	if link, ok := droppedLink(err); ok {
		return []shell.File{{Name: "The link", Text: link}}
	}
	if err != nil {
		files = append(files, shell.File{Name: "The file", Err: err})
	}
	return files
}

// droppedLink recovers a dropped link from the error that reading it caused. Under X11, Ebitengine decodes a link's
// percent escapes and takes the result for a path, such as "/home/ann/http:/example.org/#s=servers 3". The path in the
// error is all that we get to see of it.
func droppedLink(err error) (address string, ok bool) {
	missing, ok := errors.AsType[*fs.PathError](err)
	if !ok {
		return "", false
	}
	path := missing.Path
	if dir, err := os.Getwd(); err == nil {
		path = strings.TrimPrefix(strings.TrimPrefix(path, dir), "/")
	}

	page, fragment, _ := strings.Cut(path, "#")
	isWebPage := strings.HasPrefix(page, "http:/") || strings.HasPrefix(page, "https:/")
	isLocalPage := strings.HasSuffix(page, ".html") && fragment != ""
	return link.DefaultPage + "#" + restoreEscapes.Replace(fragment), isWebPage || isLocalPage
}

// restoreEscapes escapes the characters that can't stand for themselves in a link.
var restoreEscapes = strings.NewReplacer("%", "%25", " ", "%20", "\n", "%0A", "\r", "%0D", "\t", "%09")
