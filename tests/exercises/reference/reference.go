// Package reference assembles the exercises' reference solutions. There is one complete Raft and one complete service,
// split into parts by build tags. An exercise's solution consists of its own part plus the parts of the exercises it
// builds on.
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

// sources names each file, because a handout with solutions would also publish a stray one.
//
//go:embed node/backup.go node/backup_off.go node/doc.go node/election.go node/inspect.go node/log.go node/membership.go
//go:embed node/membership_off.go node/node.go node/persistence.go node/persistence_off.go node/reads.go
//go:embed node/reads_off.go node/replication.go node/replication_off.go node/snapshots.go node/snapshots_off.go
//go:embed service/client.go service/doc.go service/reads.go service/server.go service/sessions.go
//go:embed service/sessions_off.go service/store.go
var sources embed.FS

// Files returns an exercise's reference solution as package pkg, keyed by file name. It includes only the parts in the
// exercise's lineage.
func Files(number int, pkg string) (map[string][]byte, error) {
	files := map[string][]byte{}
	switch syllabus.Numbered(number).Kind {
	case syllabus.Raft:
		return files, addParts(files, "node", number, pkg)
	case syllabus.Service:
		return files, addParts(files, "service", number, pkg)
	}
	return nil, fmt.Errorf("there is no reference for exercise %d", number)
}

// addParts adds the files in dir that the exercise needs to files.
func addParts(files map[string][]byte, dir string, number int, pkg string) error {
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
		text, tag := cutBuildTag(text)
		part, isStandIn := strings.CutPrefix(tag, "no_")
		if !isStandIn {
			part = strings.TrimPrefix(tag, "!no_")
		}
		hasPart := slices.ContainsFunc(lineage, func(e syllabus.Entry) bool { return e.Part == part })
		if part != "" && hasPart == isStandIn { // a file tagged no_PART stands in for an omitted part
			continue
		}
		_, rest, _ := bytes.Cut(text, []byte("\n"))
		files[strings.TrimSuffix(name, "_off")+".go"] = append([]byte("package "+pkg+"\n"), rest...)
	}
	return nil
}

// cutBuildTag splits off a file's leading build constraint, if any.
func cutBuildTag(text []byte) (rest []byte, tag string) {
	text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) // a teacher's editor may write CRLF
	if line, after, ok := bytes.Cut(text, []byte("\n")); ok && bytes.HasPrefix(line, []byte("//go:build ")) {
		tag = strings.TrimPrefix(string(line), "//go:build ")
		text = bytes.TrimLeft(after, "\n")
	}
	return text, tag
}
