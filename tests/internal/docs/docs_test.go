package docs

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
)

// pages returns the files of the documentation.
func pages(t *testing.T) []string {
	t.Helper()
	list := append(manualPages(t), chapters(t)...)
	return append(list, root+"/README.md", root+"/CHANGELOG.md", root+"/CONTRIBUTING.md")
}

// manualPages returns the guides, the reference and the maintainers' pages.
func manualPages(t *testing.T) (list []string) {
	t.Helper()
	for _, folder := range []string{"docs", "docs/reference", "docs/contributing"} {
		files, err := filepath.Glob(root + "/" + folder + "/*.md")
		if err != nil || len(files) == 0 {
			t.Fatalf("got no pages in %s (error: %v), want some", folder, err)
		}
		list = append(list, files...)
	}
	return list
}

// firstDifference describes the first line in which a text differs from its regenerated version.
func firstDifference(got, want string) string {
	gotLines, wantLines := strings.SplitAfter(got, "\n"), strings.SplitAfter(want, "\n")
	for i := range min(len(gotLines), len(wantLines)) {
		if gotLines[i] != wantLines[i] {
			return fmt.Sprintf("first difference, in line %d:\n got %q\nwant %q", i+1, gotLines[i], wantLines[i])
		}
	}
	return "no difference"
}

func TestTheIndexLinksToEveryPage(t *testing.T) {
	for _, page := range manualPages(t) {
		_, name, _ := strings.Cut(filepath.ToSlash(page), "/docs/")
		index := "docs/README.md"
		if rest, inReference := strings.CutPrefix(name, "reference/"); inReference && rest != "README.md" {
			index = "docs/reference/README.md"
			name = rest
		}
		text, err := os.ReadFile(root + "/" + index)
		if err != nil {
			t.Fatalf("reading an index: %v", err)
		}
		if name != "README.md" && !strings.Contains(string(text), "]("+name+")") {
			t.Errorf("%s has no link to %s", index, name)
		}
	}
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
			t.Fatalf("reading a page: %v", err)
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
				t.Errorf("%s links to %s, want an existing file: %v", page, l[1], err)
				continue
			}
			if heading == "" || stopLinkIn.MatchString("["+l[0]) { // TestTheBookNamesStopsThatExist checks a stop
				continue
			}
			text, err := os.ReadFile(target)
			if err != nil {
				t.Errorf("%s links to %s, want a readable file: %v", page, l[1], err)
				continue
			}
			found := 0
			for _, h := range headingIn.FindAllStringSubmatch(string(text), -1) {
				if anchor(h[1]) == heading {
					found++
				}
			}
			if found != 1 {
				t.Errorf("%s links to %s, but %d headings have this anchor, want 1", page, l[1], found)
			}
		}
	}
}

func TestScenariosInTheManualParseAndMeetTheirExpectations(t *testing.T) {
	slow.Test(t, "plays each scenario of the manual")
	found := 0
	for _, page := range pages(t) {
		data, err := os.ReadFile(page)
		if err != nil {
			t.Fatalf("reading a page: %v", err)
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
				t.Errorf("%s has a scenario that cannot be opened: %v\n%s", page, err, b[2])
			} else if strings.Contains(b[2], " expect ") {
				file := filepath.Join(t.TempDir(), "scenario.txt")
				if err := os.WriteFile(file, []byte(b[2]), 0o644); err != nil {
					t.Fatalf("writing the scenario: %v", err)
				}
				checks := strings.Count(b[2], " expect ") + strings.Count(b[2], " solution ")
				out, status := runWithStatus(t, "run", file)
				if status != 0 {
					t.Errorf("%s: run exits with status %d, want 0, for the scenario\n%sand prints:\n%s", page, status, b[2], out)
				}
				if strings.Count(out, "✓") != checks {
					t.Errorf("%s: want one ✓ for each expect and solution line of the scenario\n%sgot:\n%s", page, b[2], out)
				}
			}
		}
	}
	if found < 2 {
		t.Errorf("found %d scenarios in the manual, want at least 2", found)
	}
}

// Messages, comments and scripts name pages by their paths, which no link checker sees.
func TestNamedPagesExist(t *testing.T) {
	pagePath := regexp.MustCompile(`\bdocs/[\w/-]+\.md\b`)
	found := 0
	source := os.DirFS(root)
	err := fs.WalkDir(source, ".", func(name string, d fs.DirEntry, err error) error {
		isProgram := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		isScript := strings.HasPrefix(name, ".ci/")
		if err != nil || d.IsDir() || !(isProgram || isScript) {
			return err
		}
		text, err := fs.ReadFile(source, name)
		for _, page := range pagePath.FindAllString(string(text), -1) {
			found++
			if _, err := fs.Stat(source, page); err != nil {
				t.Errorf("%s names %s, which does not exist", name, page)
			}
		}
		return err
	})
	if err != nil {
		t.Fatalf("searching the source for page names: %v", err)
	}
	if found == 0 {
		t.Error("found no path like docs/NAME.md in the source, want some to check")
	}
}

// withComment matches a line with a shell comment, whether it follows a command or stands alone.
var withComment = regexp.MustCompile(`(?m)^(.*[ \t])?#( .*)?$`)

// commandIn matches the start of a line that a reader would paste into a terminal.
var commandIn = regexp.MustCompile(`(?m)^\s*(\$ )?(\w+=|\.ci/|\./|(raftarium|go|cd|curl|git|tar|unzip|openssl|node|dlv)\s)`)

// blockIn matches a block of code, even one that is indented in a list.
var blockIn = regexp.MustCompile("(?ms)^ *```([a-z]*)\n(.*?)^ *```$")

// By default, the zsh of macOS passes a typed comment to the program as arguments.
func TestCommandsHaveNoComments(t *testing.T) {
	exercises, err := filepath.Glob(root + "/tests/exercises/*/README.md")
	if err != nil {
		t.Fatalf("listing the exercises' READMEs: %v", err)
	}
	others := []string{root + "/tests/README.md", root + "/tests/exercises/README.md"}

	found := 0
	for _, page := range slices.Concat(pages(t), exercises, others) {
		data, err := os.ReadFile(page)
		if err != nil {
			t.Fatalf("reading a page: %v", err)
		}
		for _, block := range blockIn.FindAllStringSubmatch(string(data), -1) {
			language, text := block[1], block[2]
			isScript := strings.HasPrefix(text, "#!") || strings.HasPrefix(text, "SERVERS=") // saved as a file, not pasted
			isShell := language == "" || language == "sh"
			if isScript || !isShell || !commandIn.MatchString(text) {
				continue
			}
			found++
			for _, line := range withComment.FindAllString(text, -1) {
				t.Errorf("%s: the command %q has a shell comment, which zsh passes as arguments when pasted; move it to the text", page, line)
			}
		}
	}
	if found < 50 {
		t.Errorf("found %d blocks of shell commands in the docs, want at least 50", found)
	}
}

// A longer guide has usually taken on a second job, or facts that belong in the reference.
func TestEachGuideIsShortEnoughToFinish(t *testing.T) {
	guides, err := filepath.Glob(root + "/docs/*.md")
	if err != nil {
		t.Fatalf("listing the guides: %v", err)
	}
	const maxWords = 2500
	for _, guide := range guides {
		text, err := os.ReadFile(guide)
		if err != nil {
			t.Fatalf("reading a guide: %v", err)
		}
		if words := len(strings.Fields(string(text))); words > maxWords {
			t.Errorf("%s has %d words, want at most %d: leave out whole facts, or move them to the reference", guide, words, maxWords)
		}
	}
}
