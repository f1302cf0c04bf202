//go:build slow

package install

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// user is a program in another module that uses a Raft of this one.
const user = `package main

import (
	"raftarium/cmd/raftarium/command"
	"raftarium/tests/builtin"
)

var mine = builtin.Code().Raft

func main() {
	command.Main(command.Program{Code: builtin.Code()})
}
`

func TestTheReadmesStepsForAnotherModuleWork(t *testing.T) {
	slow.Test(t, "builds a program of another module")
	text, err := os.ReadFile(filepath.Join(top, "README.md"))
	if err != nil {
		t.Fatalf("reading the README: %v", err)
	}
	_, rest, _ := strings.Cut(string(text), "in your own module")
	_, rest, _ = strings.Cut(rest, "```\n")
	lines, _, ends := strings.Cut(rest, "```")
	if !ends {
		t.Fatal(`the README has no code block after "in your own module", want the setup commands there`)
	}
	if !strings.Contains(lines, "go mod") {
		t.Fatalf(`after "in your own module", the README has %q, want a block of commands with go mod`, lines)
	}
	r := newRig(t)
	// The README asks for the path of the checkout. Go has already compiled the packages there.
	checkout, err := filepath.Abs(top)
	r.ok("locating the checkout", err)
	mine := r.path("mine")
	r.write(filepath.Join(mine, "go.mod"), []byte("module mine\n\ngo 1.26.0\n"))
	r.write(filepath.Join(mine, "main.go"), renamed(t, []byte(user), "raftarium", gotool.Module()))
	for i, page := range []string{"README.md", "docs/go-api.md", "docs/own-raft.md"} {
		text, err := os.ReadFile(filepath.Join(top, page))
		r.ok("reading a page with an example test", err)
		snippet := goTest.FindSubmatch(text)
		if snippet == nil {
			t.Fatalf("%s has no example test, want a Go block with an import and a Test function", page)
		}
		source := fmt.Appendf(nil, "package main\nimport \"testing\"\n%s", snippet[1])
		r.write(filepath.Join(mine, fmt.Sprintf("page%d_test.go", i)), renamed(t, source, "raftarium", gotool.Module()))
	}
	for line := range strings.Lines(lines) {
		words := strings.Fields(line)
		for i := range words {
			words[i] = strings.Replace(words[i], "../raftarium", checkout, 1)
		}
		r.run(0, mine, words[0], words[1:]...)
	}
	r.run(0, mine, "go", "test", "-vet=off", "-tags=headless")
	expect.Contains(t, "the output of the other module's run command", r.run(0, mine, "go", "run", "-tags=headless", ".", "run", "--for", "1s"), "digest")
}

// An installed program builds its manual from the tag's README, and can't show a picture from another site.
func TestTheReadmeOfATagKeepsItsOwnPictures(t *testing.T) {
	slow.Test(t, "builds the program that writes the README")
	r := newRig(t)
	original, err := os.ReadFile(filepath.Join(top, "README.md"))
	r.ok("reading the README", err)
	tagged := r.run(0, top, "go", "run", ".ci/readme.go", "-tag", "v1.2.0", "github.com/fish/aquarium")

	picture := regexp.MustCompile(`!\[.*\]\(.*\)`)
	expect.DeepEqual(t, "the pictures in the tag's README", picture.FindAllString(tagged, -1), picture.FindAllString(string(original), -1))
	expect.Contains(t, "the tag's README", tagged, "](docs/pictures/", "go install github.com/fish/aquarium/")
}

func TestTheReadmeOfAReleaseNeedsNoCheckout(t *testing.T) {
	slow.Test(t, "builds the program that writes the README")
	r := newRig(t)
	for _, c := range []struct{ name, version, address, page string }{
		{"GitHub project", "v1.2.0", "github.com/Fish/Aquarium", "https://fish.github.io/Aquarium/"},
		{"major version 2", "v2.0.0", "github.com/fish/aquarium/v2", "https://fish.github.io/aquarium/"},
		{"GitHub user site", "v1.2.0", "github.com/Fish/fish.github.io", "https://fish.github.io/"},
		{"other host", "v1.2.0", "example.org/fish/aquarium", ""},
		{"no address", "v1.2.0", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := *r
			r.t = t
			readme := r.run(0, top, "go", "run", ".ci/readme.go", c.version, c.address)
			for _, word := range []string{"ADDRESS", "checkout", "./cmd/raftarium"} {
				if strings.Contains(readme, word) {
					t.Errorf("address %q: the README contains %q, want it removed", c.address, word)
				}
			}
			_, opening, _ := strings.Cut(readme, "<!-- begin page -->")
			opening, _, _ = strings.Cut(opening, "<!-- begin start -->")
			if c.page == "" && strings.Contains(opening, "https:") {
				t.Errorf("address %q has no GitHub Pages site, so want no link in the README's opening, got:\n%s", c.address, opening)
			}
			if c.page != "" && !strings.Contains(opening, "]("+c.page+")") {
				t.Errorf("address %q: want a link to %s in the README's opening, got:\n%s", c.address, c.page, opening)
			}
			if c.address == "" {
				return
			}
			for _, line := range []string{
				"go install " + c.address + "/cmd/raftarium@" + c.version,
				"go get " + c.address + "/tests/sim@" + c.version,
				`import "` + c.address + `/tests/sim"`,
			} {
				if !strings.Contains(readme, line) {
					t.Errorf("address %q: the README lacks %q", c.address, line)
				}
			}
		})
	}
}
