package manual

import (
	"html"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftarium"
	"raftarium/internal/format/link"
	demonstrations "raftarium/internal/teach/rulelesson"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
)

const sourceAddress = "https://example.org/blob/main/"

var reference = regexp.MustCompile(`<(\w+) [^>]*?(?:href|src|srcset)="([^"]*)"`)

// produceAll returns the contents of every file of the manual.
func produceAll(source fs.FS, o Options) (map[string][]byte, error) {
	producers, err := Files(source, o)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for name, produce := range producers {
		if files[name], err = produce(); err != nil {
			return nil, err
		}
	}
	return files, nil
}

func build(t *testing.T, o Options) map[string][]byte {
	t.Helper()
	files, err := produceAll(raftarium.Source, o)
	if err != nil {
		t.Fatalf("building the manual: %v", err)
	}
	return files
}

var sampleManual = sync.OnceValues(func() (map[string][]byte, error) {
	return produceAll(raftarium.Source, Options{Article: sampleArticle})
})

// buildOnce returns the manual with sample figures. Tests share it, and must not change it.
func buildOnce(t *testing.T) map[string][]byte {
	t.Helper()
	files, err := sampleManual()
	if err != nil {
		t.Fatalf("building the manual with sample figures: %v", err)
	}
	return files
}

// wantInOrder fails the test unless a page has the texts in this order.
func wantInOrder(t *testing.T, files map[string][]byte, name string, texts ...string) {
	t.Helper()
	rest := string(files[name])
	for i, text := range texts {
		var found bool
		if _, rest, found = strings.Cut(rest, text); found {
			continue
		}
		if strings.Contains(string(files[name]), text) {
			t.Errorf("%s has %#q too early, want it after %#q", name, text, texts[max(0, i-3):i])
		} else {
			t.Errorf("%s (%d bytes) lacks the wanted text %#q", name, len(files[name]), text)
		}
		return
	}
}

func TestNoLinkIsDead(t *testing.T) {
	course := []scenarios.Scenario{scenarios.New("own #1?", "")}
	for site, o := range map[string]Options{"with source, course and figures": {Source: sourceAddress, Course: course, Article: sampleArticle}, "default options": {}} {
		t.Run(site, func(t *testing.T) {
			files := build(t, o)
			for name, data := range files {
				if path.Ext(name) != ".html" {
					continue
				}
				for _, match := range reference.FindAllStringSubmatch(string(data), -1) {
					address := html.UnescapeString(match[2])
					if strings.HasPrefix(address, "#") {
						address = name + address
					}
					loadsExternal := match[1] != "a" && strings.Contains(address, "//") && !strings.HasPrefix(address, "data:")
					if loadsExternal {
						t.Errorf("%s loads %s in <%s>, want nothing loaded from another site", name, address, match[1])
					} else if !leadsSomewhere(address, files, o) {
						t.Errorf("%s refers to %s in <%s>, want a target that exists", name, address, match[1])
					}
				}
			}
			if got := strings.Contains(string(files["design.html"]), `viz/app/game.go"`); got != (o.Source != "") {
				t.Errorf("with the repository %q, design.html links to viz/app/game.go: got %v, want %v", o.Source, got, !got)
			}
			if got := strings.Count(string(files["questions.html"]), `href="../index.html#`); got < len(scenarios.Questions()) {
				t.Errorf("questions.html has %d links to the visualizer, want at least %d, one for each question", got, len(scenarios.Questions()))
			}
		})
	}
}

func leadsSomewhere(address string, files map[string][]byte, o Options) bool {
	target, anchor, _ := strings.Cut(address, "#")
	target, _, _ = strings.Cut(target, "?")
	if file, ok := strings.CutPrefix(target, sourceAddress); ok {
		_, err := os.Stat("../../../../" + file)
		return err == nil
	}
	switch {
	case strings.Contains(target, ":"):
		return true
	case target == "../index.html":
		return opens(anchor, o)
	case anchor == "":
		return files[target] != nil
	}
	return strings.Contains(string(files[target]), ` id="`+anchor+`"`)
}

func opens(fragment string, o Options) bool {
	start, err := link.Parse(fragment)
	if rule, ok := strings.CutPrefix(start.Open, "without-"); ok {
		_, found := demonstrations.For(rule)
		return found
	}
	if start.Open != "" {
		_, found := scenarios.Find(start.Open)
		if len(o.Course) > 0 && !strings.HasPrefix(start.Open, "puzzle-") { // see puzzleStart
			return start.Open == o.Course[0].Name
		}
		return found
	}
	if start.Scenario != "" {
		_, err = script.Parse(strings.NewReader(start.Scenario), "the link")
	}
	return err == nil
}

func TestEachRuleOpensItsDemonstration(t *testing.T) {
	files := buildOnce(t)
	for _, rule := range demonstrations.Names() {
		wantInOrder(t, files, pageName("docs/reference/rules.md"), "#open=without-"+rule+`"`)
	}
}

func TestEveryPageListsAllPagesAndLeadsToTheNext(t *testing.T) {
	files := buildOnce(t)
	var pages []string
	nextLink := regexp.MustCompile(`rel="next" href="([^"]*)"`)
	for name := "index.html"; ; {
		pages = append(pages, name)
		match := nextLink.FindSubmatch(files[name])
		if match == nil || len(pages) > len(files) {
			break
		}
		next := string(match[1])
		wantInOrder(t, files, next, `aria-label="On this page"`, `rel="prev" href="`+name+`"`)
		name = next
	}

	var list []string
	for _, name := range pages {
		list = append(list, `<a href="`+name+`"`)
	}
	for name := range files {
		if path.Ext(name) != ".html" {
			continue
		}
		if !slices.Contains(pages, name) {
			t.Errorf("the links to the next page never reach %s, want them to visit every page", name)
		}
		wantInOrder(t, files, name, append(list, "<main")...)
	}

	described := regexp.MustCompile(`</a> <span dir="auto">[^<]+</span>`).FindAll(files["index.html"], -1)
	if len(described) != len(pages)-1 {
		t.Errorf("the front page describes %d pages, want all %d other pages", len(described), len(pages)-1)
	}
	wantInOrder(t, files, "intro.html", `rel="next" href="lesson-1.html"`)
	wantInOrder(t, files, "01-election.html", `rel="next" href="02-replication.html"`)
}

func TestTheIndexHasEachHeadingAndTheRowsOfTables(t *testing.T) {
	slow.Test(t, "builds a manual of its own")
	files := build(t, Options{Article: sampleArticle, Course: []scenarios.Scenario{scenarios.New("own", "")}})
	delete(files, wholeBookPage) // it only repeats the chapters
	entries := readIndex(t, files).Sections
	lines := map[string]string{}
	for _, e := range entries {
		lines[e.File+"#"+e.Anchor] = strings.Join(e.Lines, "\n")
	}

	headings := 0
	heading := regexp.MustCompile(`<h\d id="([^"]*)"`)
	for name, data := range files {
		for _, match := range heading.FindAllSubmatch(data, -1) {
			headings++
			if _, found := lines[name+"#"+string(match[1])]; !found {
				t.Errorf("the search index lacks %s#%s, want a section for each heading", name, match[1])
			}
		}
	}
	if len(entries) != headings {
		t.Errorf("the search index has %d sections, want %d, one for each heading", len(entries), headings)
	}
	if got := lines["commands.html#raftarium-grade"]; !strings.Contains(got, "\n--seeds-from FILE · ") {
		t.Errorf("the search index for commands.html#raftarium-grade has %q, want a line for --seeds-from", got)
	}
	expect.Equal(t, "a question's lines in the search index, which omit its answer", lines["course-own.html#question-1"], "Who wins?\nAfterwards\nLater\nSuppose")
}

func TestCodeIsEscapedAndKeepsItsText(t *testing.T) {
	const code = "if a < b { // \"x\"\n\tf(\"<i> // y\") }\n"
	want := `<span class="keyword">if</span> a &lt; b { <span class="comment">// &#34;x&#34;</span>` + "\n\t" +
		`f(<span class="string">&#34;&lt;i&gt; // y&#34;</span>) }` + "\n"
	if got := highlight(code, "go"); got != want {
		t.Errorf("highlight(%q) = %q, want %q", code, got, want)
	}
}

func TestTheLogsOfAnExamOpenWithIdleClients(t *testing.T) {
	files := buildOnce(t)
	first := regexp.MustCompile(`href="\.\./index\.html#([^"]*)"`).FindSubmatch(files["exams.html"])
	if first == nil {
		t.Fatal("exams.html has no link to the visualizer, want one for its example")
	}
	start, err := link.Parse(html.UnescapeString(string(first[1])))
	if err != nil {
		t.Fatalf("parsing the link %s in exams.html: %v", first[1], err)
	}
	sc, err := script.Parse(strings.NewReader(start.Scenario), "the link")
	if err != nil {
		t.Fatalf("parsing the scenario in the first link of exams.html: %v", err)
	}
	expect.Equal(t, "logs in the first link of exams.html", len(sc.Config.Given.Logs), 5)
	expect.Equal(t, "the workload in the first link of exams.html", sc.Config.Workload, script.NoWorkload)
}

func TestEveryPageHasAnAudience(t *testing.T) {
	guides, _ := fs.Glob(raftarium.Source, "docs/*.md")
	exercises, _ := fs.Glob(raftarium.Source, "tests/exercises/[0-9]*/README.md")
	inFolders, _ := fs.Glob(raftarium.Source, "docs/*/*.md")
	for _, file := range slices.Concat(guides, exercises, inFolders) {
		if pageName(file) == "" {
			t.Errorf("%s has no page in the manual: add it to audiences", file)
		}
	}
}

func TestHeadingAnchorsMatchGitHubs(t *testing.T) {
	used := anchors{}
	for _, c := range [][2]string{{"1. Raft's log", "1-rafts-log"}, {"run --at", "run---at"}, {"Keys", "keys"}, {"Keys?", "keys-1"}} {
		if got := used.add(c[0]); got != c[1] {
			t.Errorf("the heading %q has the anchor %q, want %q", c[0], got, c[1])
		}
	}
}
