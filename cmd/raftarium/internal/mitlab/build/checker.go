package build

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/types"
)

// outlines declares the members of the standard library from which programs get channels and maps.
var outlines = map[string]string{
	"time": `type Time struct{}; type Timer struct{ C <-chan Time }; type Ticker Timer
		var (Tick, After func(any) <-chan Time; NewTimer func(any) *Timer; NewTicker func(any) *Ticker)`,
	"maps": `func Clone[M any](m M) M { return m }`,
}

// checker finds the types that the tree itself declares. Reading the standard library would take
// seconds, and tie raftarium to one version of Go.
type checker struct {
	tree    *Tree
	files   map[string][]*file // by import path
	checked map[string]*types.Package
	info    types.Info
}

func newChecker(t *Tree) *checker {
	c := &checker{tree: t, files: map[string][]*file{}, checked: map[string]*types.Package{}, info: types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{},
	}}
	for pkg, text := range outlines {
		parsed, _ := parser.ParseFile(t.set, pkg, "package "+pkg+";"+text, 0) // the outlines are valid
		c.checked[pkg], _ = new(types.Config).Check(pkg, t.set, []*ast.File{parsed}, nil)
	}
	return c
}

// check adds the types of a package and of its imports to info, once. It returns nil for an unknown package.
func (c *checker) check(pkg string) *types.Package {
	if _, begun := c.checked[pkg]; !begun && c.files[pkg] != nil {
		c.checked[pkg] = nil // this ends an import cycle
		var list []*ast.File
		for _, f := range c.files[pkg] {
			list = append(list, f.ast)
		}
		config := types.Config{Importer: c, Error: func(error) {}}
		c.checked[pkg], _ = config.Check(pkg, c.tree.set, list, &c.info) // the compiler reports the real errors
	}
	return c.checked[pkg]
}

// Import implements types.Importer.
func (c *checker) Import(pkg string) (*types.Package, error) {
	if p := c.check(pkg); p != nil {
		return p, nil
	}
	return nil, errors.ErrUnsupported
}
