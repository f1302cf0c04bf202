package handout

import (
	"bytes"
	"hash/fnv"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

// otherStartingFiles holds the checksums of the student files that [syllabus.Entry.Skeletons] doesn't cover.
var otherStartingFiles = map[string]uint64{
	"00-hello/node.go":           0x3da9386aaa319247,
	"06-service/raft.go":         0x903b330343c9e0a0,
	"07-exactly-once/raft.go":    0x903b330343c9e0a0,
	"10-find-the-bug/answers.go": 0x3cb3f8dcd1acf9a8,
}

// possibleSolutions lists the files in an exercise's folder that are neither course material nor our skeleton.
//
// It goes by checksums, because nothing else is reliable. A solution may be committed to Git, and a program that was
// built after solving an exercise embeds the solution.
func possibleSolutions(folder string, e syllabus.Entry) []string {
	return slices.DeleteFunc(copiedFiles(folder), func(name string) bool {
		if isCourseMaterial(name, e) {
			return true
		}
		text, _ := os.ReadFile(filepath.Join(folder, filepath.FromSlash(name))) // an unreadable file matches no checksum
		sum := skeletonChecksum(text)
		return slices.Contains(e.Skeletons[name], sum) || otherStartingFiles[path.Join(e.Name, name)] == sum
	})
}

// isCourseMaterial reports whether a path in e's folder belongs to its text, its program or its tests.
func isCourseMaterial(name string, e syllabus.Entry) bool {
	material := []string{"README.md", "main.go", "exam", "hello.raft"}
	if e.Kind == syllabus.Bugs {
		material = append(material, "bugs", "judge", "rules.txt")
	}
	top, _, _ := strings.Cut(name, "/")
	return slices.Contains(material, top)
}

// skeletonChecksum computes a checksum for [syllabus.Entry.Skeletons]. It ignores the byte order mark and the carriage
// returns that an editor or Git may add on Windows.
func skeletonChecksum(text []byte) uint64 {
	text = bytes.TrimPrefix(text, []byte("\ufeff"))
	h := fnv.New64a()
	h.Write(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")))
	return h.Sum64()
}
