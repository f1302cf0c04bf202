package grade

import (
	"go/parser"
	"go/token"
	"regexp"
	"slices"

	"raftarium/internal/host/gotool"
)

// allowedImport matches a student's imports from any copy of this module. The module path is "raftarium" in a checkout,
// but the repository's URL after `go install`.
var allowedImport = regexp.MustCompile(`^"(?:[^"]*/)?(?i:raftarium)(?:/v\d+)?(/raft|/kv|/tests/exercises/(?:course|\d[^"]*))"$`)

// withOwnImports rewrites a student's imports to use this program's module path, preserving line numbers.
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
