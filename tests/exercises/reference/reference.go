// Package reference contains the reference solutions of the exercises. There is one complete Raft
// and one complete service, divided into parts. The solution of an exercise consists of its own part,
// and of the parts of the exercises that it continues.
package reference

import (
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

//go:embed node/*.go service/*.go
var sources embed.FS

// Files returns the files that solve an exercise, by name. They form one package with the name pkg.
// It contains the parts of this exercise and of those that it continues, and omits the others.
func Files(number int, pkg string) (map[string][]byte, error) {
	files := map[string][]byte{}
	switch syllabus.Numbered(number).Kind {
	case syllabus.Raft:
		return files, add(files, "node", number, pkg)
	case syllabus.Service:
		return files, add(files, "service", number, pkg)
	}
	return nil, fmt.Errorf("there is no reference for exercise %d", number)
}

// add adds the selected files of a folder.
func add(files map[string][]byte, dir string, number int, pkg string) error {
	list, err := fs.ReadDir(sources, dir)
	if err != nil {
		return err
	}
	lineage := syllabus.Numbered(number).Lineage()
	for _, f := range list {
		name := strings.TrimSuffix(f.Name(), ".go")
		if name == "doc" {
			continue
		}
		text, err := fs.ReadFile(sources, path.Join(dir, f.Name()))
		if err != nil {
			return err
		}
		text, tag := split(text)
		of, off := strings.CutPrefix(tag, "no_")
		if !off {
			of = strings.TrimPrefix(tag, "!no_")
		}
		hasPart := slices.ContainsFunc(lineage, func(e syllabus.Entry) bool { return e.Part == of })
		if of != "" && hasPart == off { // a file with the tag no_PART takes the place of a missing part
			continue
		}
		_, rest, _ := bytes.Cut(text, []byte("\n"))
		files[strings.TrimSuffix(name, "_off")+".go"] = append([]byte("package "+pkg+"\n"), rest...)
	}
	return nil
}

// split removes the build constraint from a file, and returns the constraint and the rest.
func split(text []byte) (rest []byte, tag string) {
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) // a teacher's editor may write CRLF
	if line, after, ok := bytes.Cut(text, []byte("\n")); ok && bytes.HasPrefix(line, []byte("//go:build ")) {
		tag = strings.TrimPrefix(string(line), "//go:build ")
		text = bytes.TrimLeft(after, "\n")
	}
	return text, tag
}
