package grade

import (
	"crypto/sha256"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"slices"
	"strings"
)

// fingerprint is a hash of an exercise's code. It ignores comments, formatting, declaration order, and how the code is
// split into files.
type fingerprint [sha256.Size]byte

// fingerprintOf hashes the given Go sources. It skips imports, which depend on how the code is split into files. It
// also skips implementation names, and the declaration that selects the course's Raft for a service.
func fingerprintOf(files [][]byte) fingerprint {
	var declarations []string
	for _, text := range files {
		declarations = append(declarations, declarationsIn(text, keepNames)...)
	}
	declarations = slices.DeleteFunc(declarations, func(d string) bool { return d == givenRaft })
	slices.Sort(declarations)
	return sha256.Sum256([]byte(strings.Join(declarations, "\x00\x00")))
}

// givenRaft is the tokenized declaration from raftChoiceFile.
var givenRaft = tokens([]byte("func Node() raft.Implementation { return course.Raft() }"), keepNames)

// spelling says whether two identifiers with different names count as different tokens.
type spelling bool

const (
	keepNames   spelling = true
	ignoreNames spelling = false
)

// declarationsIn returns the tokens of each declaration in a Go file, except for its imports.
func declarationsIn(text []byte, names spelling) (declarations []string) {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", text, parser.SkipObjectResolution)
	if err != nil { // a build tag must have hidden this file from the compiler
		return nil
	}
	text = slices.Clone(text)
	for _, name := range implementationNames(file) {
		start := set.Position(name.Pos()).Offset
		copy(text[start:], strings.Repeat(" ", len(name.Value)))
	}

	for _, d := range file.Decls {
		if general, ok := d.(*ast.GenDecl); ok && general.Tok == token.IMPORT {
			continue
		}
		start := set.Position(d.Pos()).Offset
		end := set.Position(d.End()).Offset
		declarations = append(declarations, tokens(text[start:end], names))
	}
	return declarations
}

// implementationNames returns the strings in literals such as raft.Implementation{Name: "mine"}. The course tells
// students to put their own name there, so these strings differ even in copied code.
func implementationNames(file *ast.File) (names []*ast.BasicLit) {
	for node := range ast.Preorder(file) {
		literal, ok := node.(*ast.CompositeLit)
		if !ok {
			continue
		}
		if kind, ok := literal.Type.(*ast.SelectorExpr); !ok || !strings.HasSuffix(kind.Sel.Name, "Implementation") {
			continue
		}
		for _, element := range literal.Elts {
			if field, ok := element.(*ast.KeyValueExpr); ok {
				element = field.Value
			}
			if name, ok := element.(*ast.BasicLit); ok && name.Kind == token.STRING {
				names = append(names, name)
			}
		}
	}
	return names
}

// tokens strips comments and formatting from Go code. It separates the tokens with NUL bytes, which Go source can't
// contain.
func tokens(text []byte, names spelling) string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(text)), text, nil, 0)
	var list []string
	previous := token.ILLEGAL
	for {
		_, kind, literal := s.Scan()
		if kind == token.EOF {
			return strings.Join(list, "\x00")
		}
		if kind == token.SEMICOLON {
			literal = "" // automatically inserted semicolons have the literal "\n"
		}
		if kind == token.IDENT && names == ignoreNames {
			literal = ""
		}

		// A trailing comma or semicolon before a closing bracket is just formatting.
		followsSeparator := previous == token.COMMA || previous == token.SEMICOLON
		isClosing := kind == token.RBRACE || kind == token.RPAREN || kind == token.RBRACK
		if followsSeparator && isClosing {
			list = list[:len(list)-1]
		}
		list = append(list, kind.String()+literal)
		previous = kind
	}
}
