package build

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/types"
)

// stdlibStubs declares the parts of the standard library that give programs channels and maps.
var stdlibStubs = map[string]string{
	"time": `type Time struct{}; type Timer struct{ C <-chan Time }; type Ticker Timer
		var (Tick, After func(any) <-chan Time; NewTimer func(any) *Timer; NewTicker func(any) *Ticker)`,
	"maps": `func Clone[M any](m M) M { return m }`,
}

// typeChecker resolves only the types that the tree itself declares, plus stdlibStubs. Loading the standard library
// would take seconds and tie raftarium to one Go version.
type typeChecker struct {
	tree    *Tree
	files   map[string][]*file // by import path
	checked map[string]*types.Package
	info    types.Info
}

func newTypeChecker(t *Tree) *typeChecker {
	c := &typeChecker{tree: t, files: map[string][]*file{}, checked: map[string]*types.Package{}, info: types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{},
	}}
	for pkg, text := range stdlibStubs {
		parsed, _ := parser.ParseFile(t.fset, pkg, "package "+pkg+";"+text, 0) // the stubs are valid
		c.checked[pkg], _ = new(types.Config).Check(pkg, t.fset, []*ast.File{parsed}, nil)
	}
	return c
}

// check type-checks pkg and its imports once, adding the results to info. It returns nil for an unknown package.
func (c *typeChecker) check(pkg string) *types.Package {
	if _, begun := c.checked[pkg]; !begun && c.files[pkg] != nil {
		c.checked[pkg] = nil // breaks import cycles
		var list []*ast.File
		for _, f := range c.files[pkg] {
			list = append(list, f.ast)
		}
		config := types.Config{Importer: c, Error: func(error) {}}
		c.checked[pkg], _ = config.Check(pkg, c.tree.fset, list, &c.info) // the compiler reports the real errors
	}
	return c.checked[pkg]
}

// Import implements types.Importer.
func (c *typeChecker) Import(pkg string) (*types.Package, error) {
	if p := c.check(pkg); p != nil {
		return p, nil
	}
	return nil, errors.ErrUnsupported
}
