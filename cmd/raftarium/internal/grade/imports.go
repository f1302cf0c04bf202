package grade

import (
	"go/parser"
	"go/token"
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
