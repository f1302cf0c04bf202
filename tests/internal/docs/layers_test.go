package docs

import (
	"bytes"
	"io/fs"
	"math"
	"os"
	"path"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// layerOf returns the row of the README's table of layers that counts a file.
func layerOf(file string) string {
	folder, _, _ := strings.Cut(file, "/")
	switch {
	case strings.HasPrefix(file, "kv/live/"):
		return "Built on them"
	case folder == "raft", folder == "kv":
		return "The system"
	case folder == "netsim":
		return "The laboratory"
	case strings.HasPrefix(file, "internal/teach/"):
		return "Teaching"
	}
	return "Built on them"
}

// layerSizes returns the lines of Go in each layer, without tests.
func layerSizes(t *testing.T) map[string]int {
	t.Helper()
	sizes := map[string]int{}
	source := os.DirFS(root)
	err := fs.WalkDir(source, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		hidden := name != "." && strings.HasPrefix(d.Name(), ".")
		if d.IsDir() && (hidden || d.Name() == "testdata") {
			return fs.SkipDir
		}
		if d.IsDir() || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return nil
		}

		text, err := fs.ReadFile(source, name)
		sizes[layerOf(name)] += bytes.Count(text, []byte("\n"))
		return err
	})
	if err != nil {
		t.Fatalf("counting the lines of Go: %v", err)
	}
	return sizes
}

// roundedSize returns a number with two significant digits, such as "8,500".
func roundedSize(n int) string {
	unit := 1
	for n/unit >= 100 {
		unit *= 10
	}
	text := strconv.Itoa((n + unit/2) / unit * unit)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// A size may be off by a tenth, so that an ordinary change need not touch the README.
func TestTheReadmeStatesEachLayersSize(t *testing.T) {
	const readme = root + "/README.md"
	text, err := os.ReadFile(readme)
	if err != nil {
		t.Fatalf("reading the README: %v", err)
	}

	for layer, size := range layerSizes(t) {
		row := regexp.MustCompile(`(?m)^(\| \*\*` + layer + `\*\* .*\| )([\d,]+)( lines \|)`)
		if *update {
			text = row.ReplaceAll(text, []byte("${1}"+roundedSize(size)+"${3}"))
		}
		cells := row.FindSubmatch(text)
		if cells == nil {
			t.Fatalf("the README's table of layers lacks a row like `| **%s** ... | 1,200 lines |`", layer)
		}
		stated, _ := strconv.Atoi(strings.ReplaceAll(string(cells[2]), ",", ""))
		if math.Abs(float64(stated-size)) > float64(size)/10 {
			t.Errorf("the layer %q has %d lines, but the README says %s, which is off by over 10%%; regenerate it: go test ./tests/internal/docs -update", layer, size, cells[2])
		}
	}

	if *update {
		if err := os.WriteFile(readme, text, 0o644); err != nil {
			t.Fatalf("updating the page: %v", err)
		}
	}
}
