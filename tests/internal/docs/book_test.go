package docs

import (
	"bytes"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// chapters returns the files of the book.
func chapters(t *testing.T) []string {
	t.Helper()
	list, err := filepath.Glob(root + "/docs/book/*.md")
	if err != nil || len(list) == 0 {
		t.Fatalf("got no chapters in docs/book (error: %v), want some", err)
	}
	return list
}

// codeIn finds quoted code. The comment names the file, a text in the first quoted line, and the number of lines.
var codeIn = regexp.MustCompile(`(?s)(<!-- begin code: (\S+), from "([^\n]+)", (\d+) lines? -->\n).*?<!-- end code -->`)

func TestTheBookQuotesTheSource(t *testing.T) {
	for _, chapter := range chapters(t) {
		data, err := os.ReadFile(chapter)
		if err != nil {
			t.Fatalf("reading a chapter: %v", err)
		}
		text := string(data)
		if got, want := len(codeIn.FindAllString(text, -1)), strings.Count(text, "<!-- begin code"); got != want {
			t.Errorf(`%s: only %d of %d quotes have the required form <!-- begin code: FILE, from "TEXT", 9 lines --> ... <!-- end code -->`, chapter, got, want)
			continue
		}

		renewed := codeIn.ReplaceAllStringFunc(text, func(old string) string {
			m := codeIn.FindStringSubmatch(old)
			comment, file, first := m[1], m[2], m[3]
			count, _ := strconv.Atoi(m[4])
			source, err := os.ReadFile(filepath.Join(root, file))
			if err != nil {
				t.Errorf("%s quotes a file that cannot be read: %v", chapter, err)
				return old
			}
			code, err := excerpt(string(source), first, count)
			if err != nil {
				t.Errorf("%s cannot quote %s: %v", chapter, file, err)
				return old
			}
			return fmt.Sprintf("%s```go\n%s```\n\nFrom [%s](../../%[3]s).\n<!-- end code -->", comment, code, file)
		})
		if renewed == text {
			continue
		}
		if !*update {
			t.Errorf("%s: quoted code differs from its source; regenerate it, and check the text around it: go test ./tests/internal/docs -run Book -update\n%s",
				chapter, firstDifference(text, renewed))
		} else if err := os.WriteFile(chapter, []byte(renewed), 0o644); err != nil {
			t.Fatalf("updating the page: %v", err)
		}
	}
}

// A laptop of 1366 pixels has room for this many characters of a wide font. The page wraps a longer line.
const widestQuote = 88

func TestQuotedCodeFitsALaptop(t *testing.T) {
	goBlock := regexp.MustCompile("(?s)```go\n.*?```")
	for _, chapter := range chapters(t) {
		data, err := os.ReadFile(chapter)
		if err != nil {
			t.Fatalf("reading a chapter: %v", err)
		}
		for line := range strings.SplitSeq(strings.Join(goBlock.FindAllString(string(data), -1), "\n"), "\n") {
			if width := utf8.RuneCountInString(strings.ReplaceAll(line, "\t", "    ")); width > widestQuote {
				t.Errorf("%s quotes a line of %d columns, want at most %d; break it in the source: %s", chapter, width, widestQuote, line)
			}
		}
	}
}

// excerpt returns count lines of a file without their common indent. The first is the only line that contains a text.
// Unless the last one closes a whole block, a line with "…" follows.
func excerpt(source, text string, count int) (string, error) {
	lines := slices.Collect(strings.Lines(source))
	var found []int
	for i, line := range lines {
		if strings.Contains(line, text) {
			found = append(found, i)
		}
	}
	if len(found) != 1 {
		return "", fmt.Errorf("%d lines contain %q, want 1", len(found), text)
	}
	if found[0]+count > len(lines) {
		return "", fmt.Errorf("the file has no %d lines from %q", count, text)
	}
	lines = lines[found[0] : found[0]+count]

	lacksIndent := func(line string) bool { return line != "\n" && line[0] != '\t' }
	for count > 0 && !slices.ContainsFunc(lines, lacksIndent) {
		for i := range lines {
			lines[i] = strings.TrimPrefix(lines[i], "\t")
		}
	}
	code := strings.Join(lines, "")
	isWhole := strings.HasSuffix(code, "\n}\n") && strings.Count(code, "{") == strings.Count(code, "}")
	if !isWhole {
		depth := max(strings.Count(code, "{")-strings.Count(code, "}"), 0)
		code += strings.Repeat("\t", depth) + "…\n"
	}
	return code, nil
}

func TestBookExcerptsAreUnindentedAndMarkOmissions(t *testing.T) {
	const source = "func f() {\n\tif a {\n\n\t\tb()\n\t}\n}\n"
	for _, c := range []struct {
		name, text string
		count      int
		want       string // the excerpt or the error
	}{
		{"whole block", "if a", 4, "if a {\n\n\tb()\n}\n"},
		{"end of a block", "b()", 2, "\tb()\n}\n…\n"},
		{"unclosed block", "func", 5, "func f() {\n\tif a {\n\n\t\tb()\n\t}\n\t…\n"},
		{"single line", "b()", 1, "b()\n…\n"},
		{"ambiguous start", "{", 1, `2 lines contain "{", want 1`},
		{"missing start", "g()", 1, `0 lines contain "g()", want 1`},
		{"past the end of the file", "b()", 4, `the file has no 4 lines from "b()"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, err := excerpt(source, c.text, c.count)
			if err != nil {
				got = err.Error()
			}
			if got != c.want {
				t.Errorf("excerpt(%q, %q, %d) = %q, want %q", source, c.text, c.count, got, c.want)
			}
		})
	}
}

// The slides show only the marked passages of a long rule, so a sentence without a mark would be missing from the rule.
func TestTheSlidesOfALongRuleHaveAllItsSentences(t *testing.T) {
	rule := regexp.MustCompile(`(?m)(^>.*\n)+`)
	passage := regexp.MustCompile(`(?s)<span data-slide>.*?</span>`)
	link := regexp.MustCompile(`\]\([^)]*\)`)
	citation := regexp.MustCompile(`\([^)]*\)`)
	for _, chapter := range chapters(t) {
		data, err := os.ReadFile(chapter)
		if err != nil {
			t.Fatalf("reading a chapter: %v", err)
		}
		for _, text := range rule.FindAllString(string(data), -1) {
			rest := text
			for _, covered := range []*regexp.Regexp{passage, link, citation} {
				rest = covered.ReplaceAllString(rest, "")
			}
			if rest = strings.Trim(rest, "> \n"); passage.MatchString(text) && rest != "" {
				t.Errorf("%s: this part of a rule is on no slide, want it inside <span data-slide>: %s", chapter, rest)
			}
		}
	}
}

// stopLinkIn finds a link to a stop of a scenario, with its text.
var stopLinkIn = regexp.MustCompile(`\[([^\]]*)\]\(([^)\s#]+\.txt)#([^)\s]*)(?: "[^"]*")?\)`)

func TestTheBookNamesStopsThatExist(t *testing.T) {
	found := 0
	for _, page := range pages(t) {
		data, err := os.ReadFile(page)
		if err != nil {
			t.Fatalf("reading a page: %v", err)
		}
		for _, m := range stopLinkIn.FindAllStringSubmatch(string(data), -1) {
			found++
			if err := checkStopLink(m[1], filepath.Join(filepath.Dir(page), m[2]), m[3]); err != nil {
				t.Errorf("%s has the invalid link %s: %v", page, m[0], err)
			}
		}
	}
	if found == 0 {
		t.Error("found no link like lesson-6.txt#step=3 in any page, want some: does stopLinkIn still match?")
	}
}

func TestWrongLinksOfTheBookAreFound(t *testing.T) {
	const lesson = root + "/docs/scenarios/lesson-6.txt"
	for fragment, mistake := range map[string]string{
		"step=0":            "steps start at 1",
		"step=99":           "the lesson has fewer stops",
		"view=logs":         "it names no step",
		"step=4&views=logs": `"views" is an unknown key`,
		"step=3":            "that stop isn't a question",
	} {
		if checkStopLink("Question", lesson, fragment) == nil {
			t.Errorf("the Question link lesson-6.txt#%s is accepted, want an error because %s", fragment, mistake)
		}
	}
	if err := checkStopLink("Question", lesson, "step=4&view=logs,service"); err != nil {
		t.Errorf("a valid link to a question gives the error %v, want none", err)
	}
}

// checkStopLink returns the mistake in a link such as [label](lesson-6.txt#step=3&view=logs). Package manual checks
// the values that describe a figure.
func checkStopLink(label, file, fragment string) error {
	values, err := url.ParseQuery(fragment)
	if err != nil {
		return err
	}
	for key := range values {
		if keys := []string{"step", "view", "servers", "rows", "from", "key", "start", "without", "default"}; !slices.Contains(keys, key) {
			return fmt.Errorf("found the key %q, want one of %v", key, keys)
		}
	}

	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	sc, err := script.Parse(bytes.NewReader(text), file)
	if err != nil {
		return err
	}
	stops, err := lecture.Stops(builtin.Code(), sc)
	if err != nil {
		return err
	}
	step, _ := strconv.Atoi(values.Get("step"))
	if step < 1 || step > len(stops) {
		return fmt.Errorf("found the step %q, but the scenario has %d stops", values.Get("step"), len(stops))
	}
	if label == "Question" && stops[step-1].Ask == nil {
		return fmt.Errorf("stop %d is not a question", step)
	}
	return nil
}
