package course

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// lines returns a file with one word on each line. "_" is an empty line.
func lines(words string) string {
	return strings.NewReplacer(" ", "\n", "_", "").Replace(words) + "\n"
}

func TestChangedPlacesUseTheCurrentLineNumbers(t *testing.T) {
	for _, c := range []struct{ name, before, now, want string }{
		{"unchanged", lines("a b c"), lines("a b c"), ""},
		{"only white space", "a := 1\nb\n", "\r\n\ta  :=  1\r\n\r\nb", ""},
		{"replaced line", lines("a b c"), lines("a x c"), "n.go:2"},
		{"added lines", lines("a b c"), lines("_ a x _ y b c z"), "n.go:3-5, n.go:8"},
		{"middle removed", lines("a b c"), lines("_ a c"), "n.go:2 (lines removed below it)"},
		{"end removed", lines("a b c"), lines("a b"), "n.go:2 (lines removed below it)"},
		{"start removed", lines("a b c"), lines("c"), "n.go:1 (lines removed above it)"},
		{"file removed", lines("a"), "", "n.go (removed)"},
		{"added comments", lines("a b c"), lines("a //b b //c c"), ""},
		{"commented out", lines("a b c"), "a\n\t// b\nc\n", "n.go:2"},
		{"moved line", lines("a b c d"), lines("b c d a"), "n.go:4 (only moved)"},
		{"moved and added", lines("a b c d"), lines("b c d a x"), "n.go:5, n.go:4 (only moved)"},
		{"copied line", lines("a b c d"), lines("a b c d a"), "n.go:5"},
		{"text like a diff", lines("a b"), "a\n++ new\n@@ -7,1 +9,1 @@\nb\n", "n.go:2-3"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := strings.Join(changedPlaces(version{"n.go": c.before}, version{"n.go": c.now}), ", ")
			if got != c.want {
				t.Errorf("editing n.go from %q to %q: got the changed places %q, want %q", c.before, c.now, got, c.want)
			}
		})
	}
}

func TestChangedPlacesIncludeNewAndRemovedFiles(t *testing.T) {
	got := changedPlaces(version{"kept.go": lines("a"), "old.go": lines("b")}, version{"kept.go": lines("a"), "new.go": lines("c d")})
	if want := []string{"new.go:1-2", "old.go (removed)"}; !slices.Equal(got, want) {
		t.Errorf("after removing old.go and adding a two-line new.go: got the changed places %q, want %q", got, want)
	}
}

func TestChangesCoverExactlyTheNewLines(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			var before, now []byte
			var want []int
			index := 0
			for i := range random.IntN(100) {
				line := fmt.Appendln(nil, "line", i)
				switch random.IntN(12) {
				case 0:
					before = append(before, line...)
					continue
				case 1:
					want = append(want, index)
				default:
					before = append(before, line...)
				}
				now = append(now, line...)
				index++
			}

			var got []int
			for _, c := range changesBetween(before, now) {
				for i := c.start; i < c.end; i++ {
					got = append(got, i)
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("got the new lines %v (counted from 0), want %v\nbefore: %q\nnow:    %q", got, want, before, now)
			}
		})
	}
}

func TestMovedDeclarationsDoNotCountAsChanges(t *testing.T) {
	const header = "package main\n\nimport (\n\t\"fmt\"\n)\n"
	for seed := range uint64(200) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			var functions []string
			before := version{"node.go": header}
			for i := range 2 + random.IntN(10) {
				function := fmt.Sprintf("\n// f%d has a comment.\nfunc (n *node) f%[1]d() {\n\tif n.done {\n\t\treturn\n\t}\n\tn.count += %[1]d\n}\n", i)
				functions = append(functions, function)
				before["node.go"] += function
			}

			now := version{"node.go": header, "election.go": header}
			want := ""
			for position, i := range random.Perm(len(functions)) {
				file := []string{"node.go", "election.go"}[random.IntN(2)]
				now[file] += functions[i]
				if position == 1 {
					now[file] = strings.TrimSuffix(now[file], "}\n") + "\tn.mistake()\n}\n"
					want = fmt.Sprintf("%s:%d", file, strings.Count(now[file], "\n")-1)
				}
			}
			if got := changedPlaces(before, now); !slices.Equal(got, []string{want}) {
				t.Errorf("after shuffling %d functions across two files and adding one line: got the changed places %q, want only %q", len(functions), got, want)
			}
		})
	}
}
