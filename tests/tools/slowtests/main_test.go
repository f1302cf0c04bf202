package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"raftarium/internal/testutil/expect"
)

// helperPackage is a package of helpers, of which only Repeat is slow.
const helperPackage = `package helpers
	import ("testing"; "m/internal/testutil/slow")
	func Repeat(t *testing.T) { slow.Count(1, 9) }
	func Check(t *testing.T) {}`

func TestListsTheTestsThatDoMoreAmongTheSlowTests(t *testing.T) {
	const (
		plain    = "package p\n"
		withSlow = plain + `import "m/internal/testutil/slow"` + "\n"
	)
	for _, c := range []struct {
		name  string
		files map[string]string
		want  string
	}{
		{"a direct use", map[string]string{"p/a_test.go": withSlow + "func TestA() { slow.Test() }; func TestB() {}"}, "TestA in p"},
		{"a renamed import", map[string]string{"p/a_test.go": plain + `import s "m/internal/testutil/slow"; func TestA() { s.On() }`}, "TestA in p"},
		{"a skip", map[string]string{"p/a_test.go": plain + "func TestA() { t.Skipf() }; func FuzzB() { f.SkipNow() }"}, "FuzzB TestA in p"},
		{"a flag's default", map[string]string{"p/a_test.go": withSlow + "var n = flag.Int(slow.Count(1, 9)); func TestA() { _ = *n }"}, "TestA in p"},
		{"a method in another file", map[string]string{
			"p/a_test.go": plain + "func TestA() { open().play() }; func TestB() { open() }",
			"p/b_test.go": withSlow + "func open() rig; func (r rig) play() { r.wait(); r.play() }; func (rig) wait() { slow.On() }",
		}, "TestA in p"},
		{"a helper in another package", map[string]string{
			"p/a_test.go":        plain + `import "m/helpers"; func TestA() { helpers.Repeat() }; func TestB() { helpers.Check() }`,
			"helpers/helpers.go": helperPackage,
		}, "TestA in p"},
		{"the slow tag", map[string]string{
			"p/a_test.go": "//go:build slow\n\n" + plain + "func TestA() {}; func Example() {}; func BenchmarkB() {}",
			"p/b_test.go": plain + "func TestC() {}",
		}, "Example TestA in p"},
		{"a namesake in another package", map[string]string{
			"p/a_test.go": withSlow + "func TestA() { play() }; func play() { slow.On() }",
			"q/a_test.go": "package q\nfunc TestB() { play() }; func play() {}",
		}, "TestA in p"},
		{"a helper in testdata", map[string]string{
			"p/a_test.go":                 plain + `import "m/testdata/helpers"; func TestA() { helpers.Repeat() }`,
			"testdata/helpers/helpers.go": helperPackage,
			"testdata/broken/a_test.go":   "package broken; func (",
		}, "TestA in p"},
		{"a count in TestMain", map[string]string{"p/a_test.go": withSlow + "func TestMain() { slow.Count(1, 9) }; func TestA() {}"}, "TestA in p"},
		{"a count in init", map[string]string{"p/a_test.go": withSlow + "func init() { slow.Count(1, 9) }; func TestA() {}"}, "TestA in p"},
		{"only slow.Main", map[string]string{"p/a_test.go": withSlow + "func TestMain() { slow.Main() }; func TestA() {}"}, " in "},
		{"files that the slow tests don't compile", map[string]string{
			"p/a_test.go":          "//go:build platforms\n\n" + plain + "func TestA() { t.Skip() }",
			"p/testdata/a_test.go": plain + "func TestB() { t.Skip() }",
			"q/go.mod":             "module q",
			"q/a_test.go":          "package q\nfunc TestC() { t.Skip() }",
		}, " in "},
	} {
		t.Run(c.name, func(t *testing.T) {
			module := fstest.MapFS{}
			for name, text := range c.files {
				module[name] = &fstest.MapFile{Data: []byte(text)}
			}
			root := t.TempDir()
			if err := os.CopyFS(root, module); err != nil {
				t.Fatalf("writing the module: %v", err)
			}

			tests, folders, err := list(root, "m")

			if err != nil {
				t.Fatalf("listing the tests: %v", err)
			}
			expect.Equal(t, "the tests and their folders", strings.Join(tests, " ")+" in "+strings.Join(folders, " "), c.want)
		})
	}
}
