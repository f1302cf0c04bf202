package grade

import (
	"bytes"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"raftarium/web/gotool"
)

// allowedImport matches the imports of a student's file from any copy of this module. Its path is
// "raftarium" in a checkout, but the address of the repository after `go install ADDRESS`.
var allowedImport = regexp.MustCompile(`^"(?:[^"]*/)?(?i:raftarium)(?:/v\d+)?(/raft|/kv|/tests/exercises/course)"$`)

// withOwnImports returns a student's file with the module path of this program in its imports. All
// lines keep their numbers.
func withOwnImports(text []byte) []byte {
	set := token.NewFileSet()
	f, err := parser.ParseFile(set, "", text, parser.ImportsOnly)
	if err != nil {
		return text // the compiler reports the error
	}
	for _, spec := range slices.Backward(f.Imports) {
		if m := allowedImport.FindStringSubmatch(spec.Path.Value); m != nil {
			start := set.Position(spec.Path.Pos()).Offset
			text = slices.Concat(text[:start], []byte(`"`+gotool.Module()+m[1]+`"`), text[start+len(m[0]):])
		}
	}
	return text
}

// fileToBuild returns the absolute name of a student's file, or of a copy if [withOwnImports]
// changes it.
func (b *builder) fileToBuild(name, exercise string) (string, error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return "", err
	}
	changed := withOwnImports(text)
	if bytes.Equal(changed, text) {
		return filepath.Abs(name)
	}
	// blames finds the file in the compiler's errors by the name of its folder.
	dir, err := os.MkdirTemp(b.temp, "*-"+exercise)
	if err != nil {
		return "", err
	}
	name = filepath.Join(dir, filepath.Base(name))
	return name, os.WriteFile(name, changed, 0o666)
}
