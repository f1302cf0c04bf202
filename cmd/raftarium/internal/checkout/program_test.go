package checkout

import (
	"io/fs"
	"path"
	"slices"
	"testing"
	"testing/fstest"

	"raftarium"
)

func TestCheckProgramAcceptsItsOwnCheckout(t *testing.T) {
	const root = "../../../.."
	if err := CheckProgram(root); err != nil {
		t.Errorf("CheckProgram(%q) = %v, want no error", root, err)
	}
	if got := Unlisted(root); got != nil {
		t.Errorf("Unlisted finds the exercises %q in this checkout, want the program to know them all", got)
	}
	for _, folder := range sharedFolders {
		if len(programFiles(raftarium.Source, folder)) == 0 {
			t.Errorf("the program embeds no file from %s, want some from each shared folder", folder)
		}
	}
}

func TestOnlyAChangeOfTestsOrSolutionsNeedsANewProgram(t *testing.T) {
	for name, matters := range map[string]bool{
		"01-election/exam/exam.go":       true,
		"10-find-the-bug/judge/judge.go": true,
		"syllabus/syllabus.go":           true,
		"catalog/catalog.go":             true,
		"reference/node/election.go":     true,
		"../bugs/catalog/entries.go":     true,
		"01-election/node.go":            false,
		"01-election/README.md":          false,
		"01-election/exam/exam_test.go":  false,
		"01-election/exam/._exam.go":     false,
		"01-election copy/exam/exam.go":  false,
		"finale/node.go":                 false,
		"finale/driver/server.go":        false,
	} {
		name = path.Join(exercisesDir, name)
		with := func(text string) fs.FS { return fstest.MapFS{name: {Data: []byte(text)}} }
		var want []string
		if matters {
			want = []string{name}
		}

		for change, sources := range map[string][2]fs.FS{
			"edited":  {with("Points: 1"), with("Points: 11")},
			"added":   {fstest.MapFS{}, with("Points: 1")},
			"removed": {with("Points: 1"), fstest.MapFS{}},
		} {
			if got := changedFiles(sources[0], sources[1]); !slices.Equal(got, want) {
				t.Errorf("%s is %s: the files that need a new program are %q, want %q", name, change, got, want)
			}
		}
		if got := changedFiles(with("a\nb\n"), with("a\r\nb\r\n")); got != nil {
			t.Errorf("%s changes only from LF to CRLF: the files that need a new program are %q, want none", name, got)
		}
	}
}
