package lab

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/internal/conformance/repeat"
	"raftarium/tests/exercises/internal/prints"
)

// maxSuspects caps the source locations listed in a message.
const maxSuspects = 6

// Suspects searches Go files for possible causes of a symptom, and returns a sentence listing their locations, or "".
// It only matches names, so false positives are possible.
func Suspects(files []string, kind repeat.Symptom) string {
	set, parsed := parseFiles(files)
	s := search{set: set, packageVariables: kind != repeat.StateHides}
	if kind == repeat.RunsPart {
		s.mapOrder = true
		s.maps = mapNames(parsed)
	} else {
		s.found = fieldSuspects(set, parsed, kind == repeat.StateHides)
	}

	if found := s.scan(parsed); found != "" {
		return "Check these places in your code, though they may be harmless: " + found
	}
	return ""
}

// Forbidden searches Go files for constructs that no machine may use, and returns a sentence listing their locations,
// or "".
func Forbidden(files []string) string {
	set, parsed := parseFiles(files)
	s := search{set: set}
	if found := s.scan(parsed); found != "" {
		return "A machine must not use clocks, random numbers, goroutines, channels or locks, but " + found
	}
	return ""
}

// parseFiles parses the named Go files, skipping any with errors.
func parseFiles(names []string) (*token.FileSet, []*ast.File) {
	set := token.NewFileSet()
	var files []*ast.File
	for _, name := range names {
		if f, err := parser.ParseFile(set, name, nil, parser.SkipObjectResolution); err == nil {
			files = append(files, f)
		}
	}
	return set, files
}

// The names that a search looks for.
var (
	forbiddenImports = []string{"math/rand", "math/rand/v2", "crypto/rand", "sync", "sync/atomic"}
	clockFunctions   = []string{"Now", "Since", "Until", "After", "Sleep", "NewTimer", "Tick"} // in package time
	mapIterators     = []string{"Keys", "Values", "All"}                                       // in package maps
)

// search collects suspicious locations in Go files. It always looks for constructs that no machine may use; its fields
// enable extra checks.
type search struct {
	set *token.FileSet

	packageVariables bool
	mapOrder         bool            // look for dependence on map iteration order
	maps             map[string]bool // from mapNames; required for mapOrder

	orderIsHarmless bool     // map order doesn't matter in the current function
	found           []string // such as "node.go:12 starts a goroutine"
}

// scan searches files and formats up to maxSuspects findings, or returns "".
func (s *search) scan(files []*ast.File) string {
	for _, f := range files {
		s.checkImports(f)
		s.checkPackageVariables(f)
		for node := range ast.Preorder(f) {
			s.checkNode(node)
		}
	}

	if more := len(s.found) - maxSuspects; more > 0 {
		return fmt.Sprintf("%s, and %d more", strings.Join(s.found[:maxSuspects], "; "), more)
	}
	return strings.Join(s.found, "; ")
}

func (s *search) checkImports(f *ast.File) {
	for _, spec := range f.Imports {
		if path := importPath(spec); slices.Contains(forbiddenImports, path) {
			s.add(spec, "imports "+path)
		}
	}
}

func (s *search) checkPackageVariables(f *ast.File) {
	if !s.packageVariables {
		return
	}
	for _, decl := range f.Decls {
		if general, ok := decl.(*ast.GenDecl); ok && isVariable(general) {
			s.add(general, "declares a package variable")
		}
	}
}

func (s *search) checkNode(node ast.Node) {
	switch node := node.(type) {
	case *ast.FuncDecl:
		// Inspect doesn't affect the run, and sorting makes the order deterministic.
		s.orderIsHarmless = node.Name.Name == "Inspect" || sorts(node)
	case *ast.GoStmt:
		s.add(node, "starts a goroutine")
	case *ast.ChanType:
		s.add(node, "uses a channel")
	case *ast.RangeStmt:
		if s.suspectsMapOrder() && s.maps[prints.LastName(node.X)] {
			s.add(node, "ranges over a map")
		}
	case *ast.SelectorExpr:
		if qualifier(node) == "time" && slices.Contains(clockFunctions, node.Sel.Name) {
			s.add(node, "uses time."+node.Sel.Name)
		}
		iteratesMap := qualifier(node) == "maps" && slices.Contains(mapIterators, node.Sel.Name)
		if iteratesMap && s.suspectsMapOrder() {
			s.add(node, "iterates over a map, whose order is random")
		}
	}
}

func (s *search) suspectsMapOrder() bool { return s.mapOrder && !s.orderIsHarmless }

// add records a finding, skipping duplicates on the same line.
func (s *search) add(node ast.Node, finding string) {
	position := s.set.Position(node.Pos())
	text := fmt.Sprintf("%s:%d %s", filepath.Base(position.Filename), position.Line, finding)
	if !slices.Contains(s.found, text) {
		s.found = append(s.found, text)
	}
}

// qualifier returns the name before the dot, such as time for time.Now. It returns "" for a longer expression.
func qualifier(e *ast.SelectorExpr) string {
	if id, ok := e.X.(*ast.Ident); ok {
		return id.Name
	}
	return ""
}

// isVariable reports whether g declares a non-blank variable.
func isVariable(g *ast.GenDecl) bool {
	if g.Tok != token.VAR {
		return false
	}
	return slices.ContainsFunc(g.Specs, func(s ast.Spec) bool { return s.(*ast.ValueSpec).Names[0].Name != "_" })
}

// sorts reports whether f uses package sort or a slices.Sort function.
func sorts(f *ast.FuncDecl) bool {
	for node := range ast.Preorder(f) {
		selector, ok := node.(*ast.SelectorExpr)
		if !ok {
			continue
		}
		pkg := qualifier(selector)
		sortsSlice := pkg == "slices" && strings.HasPrefix(selector.Sel.Name, "Sort")
		if pkg == "sort" || sortsSlice {
			return true
		}
	}
	return false
}

// mapNames returns the names of the fields and variables that are declared with a literal map type, or given a new map
// in an assignment.
func mapNames(files []*ast.File) map[string]bool {
	names := map[string]bool{}
	for _, f := range files {
		for node := range ast.Preorder(f) {
			for _, name := range declaredMaps(node) {
				names[name] = true
			}
		}
	}
	return names
}

// declaredMaps returns the names that a node declares as maps, or to which it assigns a new map.
func declaredMaps(node ast.Node) (names []string) {
	var declared []*ast.Ident
	switch node := node.(type) {
	case *ast.Field:
		if isMap(node.Type) {
			declared = node.Names
		}
	case *ast.ValueSpec:
		if isMap(node.Type) {
			declared = node.Names
		}
	case *ast.AssignStmt:
		for i, target := range node.Lhs {
			if i < len(node.Rhs) && isMap(node.Rhs[i]) {
				names = append(names, prints.LastName(target))
			}
		}
	}

	for _, id := range declared {
		names = append(names, id.Name)
	}
	return names
}

// isMap reports whether e, which may be nil, is a map type or creates a map.
func isMap(e ast.Expr) bool {
	switch made := e.(type) {
	case *ast.CompositeLit:
		e = made.Type
	case *ast.CallExpr: // make(map[K]V)
		if len(made.Args) > 0 {
			e = made.Args[0]
		}
	}
	_, ok := e.(*ast.MapType)
	return ok
}
