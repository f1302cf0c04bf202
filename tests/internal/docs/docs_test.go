package docs

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
)

// pages returns the files of the documentation.
func pages(t *testing.T) []string {
	t.Helper()
	list, err := filepath.Glob(root + "/docs/*.md")
	if err != nil || len(list) == 0 {
		t.Fatal("no documentation: ", err)
	}
	list = append(list, chapters(t)...)
	return append(list, root+"/README.md", root+"/CHANGELOG.md", root+"/CONTRIBUTING.md")
}

var (
	linkIn    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	headingIn = regexp.MustCompile(`(?m)^#+ (.*)$`)
	fencedIn  = regexp.MustCompile("(?ms)^```([a-z]*)\n(.*?)^```$")
)

// anchor returns the fragment of a heading's address, in GitHub's format.
func anchor(heading string) string {
	var b strings.Builder
	for _, r := range strings.ToLower(heading) {
		switch {
		case r == ' ':
			b.WriteByte('-')
		case r == '-' || r == '_' || r >= 'a' && r <= 'z' || r >= '0' && r <= '9':
			b.WriteRune(r)
		}
	}
	return b.String()
}

func TestLinksLeadSomewhere(t *testing.T) {
	for _, page := range pages(t) {
		data, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		links := linkIn.FindAllStringSubmatch(string(data), -1)
		for _, l := range links {
			if strings.Contains(l[1], "://") {
				continue
			}
			path, heading, _ := strings.Cut(l[1], "#")
			target := page
			if path != "" {
				target = filepath.Join(filepath.Dir(page), path)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s: %v", page, l[1], err)
				continue
			}
			if heading == "" || stopLinkIn.MatchString("["+l[0]) { // TestTheBookNamesStopsThatExist checks a stop
				continue
			}
			text, err := os.ReadFile(target)
			if err != nil {
				t.Errorf("%s links to %s: %v", page, l[1], err)
				continue
			}
			found := 0
			for _, h := range headingIn.FindAllStringSubmatch(string(text), -1) {
				if anchor(h[1]) == heading {
					found++
				}
			}
			if found != 1 {
				t.Errorf("%s links to %s, but %d headings have this anchor", page, l[1], found)
			}
		}
	}
}

func TestScenariosInTheTextParse(t *testing.T) {
	slow.Test(t, "plays each scenario of the manual")
	found := 0
	for _, page := range pages(t) {
		data, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, b := range fencedIn.FindAllStringSubmatch(string(data), -1) {
			if b[1] != "raftarium" && !strings.HasPrefix(b[2], "servers ") {
				continue
			}
			found++
			sc, err := script.Parse(strings.NewReader(b[2]), page)
			if err == nil {
				err = sc.Check(nil)
			}
			if err != nil {
				t.Errorf("%s has a scenario that cannot be opened: %v", page, err)
			} else if strings.Contains(b[2], " expect ") {
				file := filepath.Join(t.TempDir(), "scenario.txt")
				if err := os.WriteFile(file, []byte(b[2]), 0o644); err != nil {
					t.Fatal(err)
				}
				if out := run(t, "run", file); strings.Count(out, "✓") != strings.Count(b[2], " expect ") {
					t.Errorf("%s has a scenario with a failed expectation:\n%s", page, out)
				}
			}
		}
	}
	if found < 2 {
		t.Errorf("%d scenarios found in the text", found)
	}
}

// The program and its comments name these pages, also in released versions.
func TestNamedPagesExist(t *testing.T) {
	for _, name := range []string{"own-raft.md", "serve.md", "etcd.md", "divergences.md", "benchmarks.md"} {
		if _, err := os.Stat(root + "/docs/" + name); err != nil {
			t.Error(err)
		}
	}
}

// By default, the zsh of macOS passes a typed comment to the program, as arguments.
func TestTheCommandsOfTheReadmeHaveNoComments(t *testing.T) {
	data, err := os.ReadFile(root + "/README.md")
	if err != nil {
		t.Fatal(err)
	}
	withComment := regexp.MustCompile(`(?m)^(go|raftarium) .* #.*`)
	for _, command := range withComment.FindAll(data, -1) {
		t.Errorf("got %q, want its comment in the text around the command", command)
	}
}
