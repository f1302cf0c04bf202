package grade

import (
	"path/filepath"
	"testing"

	"pgregory.net/rapid"

	"raftarium/tests/exercises/lab"
)

func TestOnlyNamesThatWindowsRefusesAreChanged(t *testing.T) {
	for name, want := range map[string]string{
		"Übung 1/01-election/node.go": "Übung 1/01-election/node.go",
		"auxiliary/config.go":         "auxiliary/config.go",
		"../x":                        "../x",
		"Con/aux.go":                  "Con_/aux_.go",
		"node.go:Zone.Identifier":     "node.go\uf03aZone.Identifier",
		"etc./why?":                   "etc\uf02e/why\uf03f",
	} {
		if got := windowsName(name); got != want {
			t.Errorf("windowsName(%q) = %q, want %q", name, got, want)
		}
	}
}

func TestAZipFileFromLinuxIsUnpackedOnEverySystem(t *testing.T) {
	names := rapid.StringMatching(`(log|aux|NUL|com1)[a <>:"|?*.\r]{0,3}(\.txt)?`)
	for seed := range 20 {
		stray := names.Example(seed)
		data := zipped(t, "notes.md", "Notes.md", stray+"/"+stray, election+"/node.go", election+"/aux.go")
		dir := t.TempDir()
		if err := unzip(t.Context(), write(t, filepath.Join(t.TempDir(), "work.zip"), data), dir); err != nil {
			t.Fatalf("unzipping with a file called %q: got the error %q, want none", stray, err)
		}
		if files, err := lab.StudentFiles(filepath.Join(dir, election)); len(files) != 2 {
			t.Errorf("after unzipping with a file called %q: got the student's files %q (error: %v), want node.go and aux.go", stray, files, err)
		}
	}
}
