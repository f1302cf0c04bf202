//go:build ignore

// Rename changes the module path of the current directory, for .ci/tag:
//
//	go run .ci/rename.go PATH VERSION
//
// It rewrites the go.mod files, and the imports in Go files and docs. PATH must be a valid module path for VERSION.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/format"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"
)

func main() {
	if err := rename(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "rename:", err)
		os.Exit(1)
	}
}

func rename(args []string) error {
	if len(args) != 2 {
		return errors.New("usage: go run .ci/rename.go PATH VERSION")
	}
	path, version := args[0], args[1]
	if semver.Canonical(version) != version {
		return fmt.Errorf("the version %q is not of the form v1.2.3", version)
	}
	if err := module.Check(path, version); err != nil {
		return err
	}
	mod, err := os.ReadFile("go.mod")
	if err != nil {
		return err
	}
	old := regexp.QuoteMeta(modfile.ModulePath(mod))
	inModule := regexp.MustCompile(`(?m)^(module |require |replace |\t)` + old + `([/\s])`)
	inDocs := regexp.MustCompile(`(import (?:\w+ )?")` + old + `([/"])`)
	inImport := regexp.MustCompile(`^(")` + old + `([/"])`)
	replacement := []byte("${1}" + path + "${2}")

	return filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() || !slices.Contains([]string{".go", ".mod", ".md"}, filepath.Ext(name)) {
			return err
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		switch filepath.Ext(name) {
		case ".mod":
			text = inModule.ReplaceAll(text, replacement)
		case ".md":
			text = inDocs.ReplaceAll(text, replacement)
		case ".go":
			if text, err = replaceImports(text, inImport, replacement); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		return os.WriteFile(name, text, 0o666)
	})
}

// replaceImports rewrites a Go file's matching import paths and re-sorts them. It leaves other strings alone, because
// the old module path is also the program's name.
func replaceImports(source []byte, pattern *regexp.Regexp, replacement []byte) ([]byte, error) {
	set := token.NewFileSet()
	f, err := parser.ParseFile(set, "", source, parser.ImportsOnly)
	if err != nil {
		return nil, err
	}
	text := source
	for _, spec := range slices.Backward(f.Imports) {
		start, end := set.Position(spec.Path.Pos()).Offset, set.Position(spec.Path.End()).Offset
		text = slices.Concat(text[:start], pattern.ReplaceAll(text[start:end], replacement), text[end:])
	}
	if bytes.Equal(text, source) {
		return source, nil
	}
	return format.Source(text)
}
