package splice

import (
	"go/scanner"
	"go/token"
	"os"
	"path/filepath"
	"strconv"
	"testing"
)

// Files returns the contents of the files that match the patterns. Each pattern must match a file.
func Files(t *testing.T, patterns ...string) (texts []string) {
	t.Helper()
	for _, pattern := range patterns {
		names, err := filepath.Glob(pattern)
		if len(names) == 0 {
			t.Fatalf("no file matches %s (%v)", pattern, err)
		}
		for _, name := range names {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			texts = append(texts, string(text))
		}
	}
	return texts
}

// Literals returns the string literals in the matching Go files that parse accepts. A parser's tests contain a sample
// of every notation, so new notations get spliced as soon as they have a test.
func Literals(t *testing.T, parse func(text string) error, patterns ...string) (texts []string) {
	t.Helper()
	for _, source := range Files(t, patterns...) {
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile("", -1, len(source)), []byte(source), nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			text, _ := strconv.Unquote(literal) // empty for other tokens
			if len(text) > 1 && accepts(t, parse, text) {
				texts = append(texts, text)
			}
		}
	}
	return texts
}
