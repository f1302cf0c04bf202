package manual

import (
	"html"
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"raftarium"
	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

const repository = "https://example.org/blob/main/"

var reference = regexp.MustCompile(`<(\w+) [^>]*?(?:href|src)="([^"]*)"`)

func TestNoLinkIsDead(t *testing.T) {
	sheet := func(scenarios.Scenario) ([]byte, error) { return []byte("</style><p>A note</p></html>"), nil }
	for _, o := range []Options{{}, {Repository: repository, OwnCourse: true, Sheet: sheet}} {
		files, err := Build(raftarium.Source, o)
		if err != nil {
			t.Fatal(err)
		}
		for name, data := range files {
			if path.Ext(name) != ".html" {
				continue
			}
			for _, match := range reference.FindAllStringSubmatch(string(data), -1) {
				address := html.UnescapeString(match[2])
				if strings.HasPrefix(address, "#") {
					address = name + address
				}
				loadsExternal := match[1] != "a" && strings.Contains(address, "//")
				if loadsExternal || !leadsSomewhere(address, files, o) {
					t.Errorf("%s refers to %s, which the site lacks", name, address)
				}
			}
		}
		if got := strings.Contains(string(files["design.html"]), `viz/app/game.go"`); got != (o.Repository != "") {
			t.Errorf("with the repository %q, a source file is a link: %v", o.Repository, got)
		}
		if got := strings.Count(string(files["questions.html"]), `href="../#`); got < len(scenarios.Questions()) {
			t.Errorf("the questions and lessons have %d links to the visualizer, want at least %d", got, len(scenarios.Questions()))
		}
	}
}

func leadsSomewhere(address string, files map[string][]byte, o Options) bool {
	target, anchor, _ := strings.Cut(address, "#")
	if file, ok := strings.CutPrefix(target, repository); ok {
		_, err := os.Stat("../../../" + file)
		return err == nil
	}
	switch {
	case strings.Contains(target, ":"):
		return true
	case target == "../":
		return opens(anchor, o)
	case anchor == "":
		return files[target] != nil
	}
	return strings.Contains(string(files[target]), ` id="`+anchor+`"`)
}

func opens(fragment string, o Options) bool {
	start, err := link.Parse(fragment)
	if start.Open != "" {
		_, found := scenarios.Find(start.Open)
		return found && !o.OwnCourse
	}
	if start.Scenario != "" {
		_, err = script.Parse(strings.NewReader(start.Scenario), "the link")
	}
	return err == nil
}

func TestLessonsAndExercisesLeadToTheNextOne(t *testing.T) {
	sheet := func(scenarios.Scenario) ([]byte, error) { return []byte("</style>"), nil }
	files, err := Build(raftarium.Source, Options{Sheet: sheet})
	if err != nil {
		t.Fatal(err)
	}
	for name, next := range map[string]string{"intro.html": "lesson-1.html", "01-election.html": "02-replication.html"} {
		if !strings.Contains(string(files[name]), `rel="next" href="`+next+`"`) {
			t.Errorf("%s does not lead to %s", name, next)
		}
	}
}

func TestTheLogsOfAnExamOpenWithIdleClients(t *testing.T) {
	files, err := Build(raftarium.Source, Options{})
	if err != nil {
		t.Fatal(err)
	}
	first := regexp.MustCompile(`href="\.\./#([^"]*)"`).FindSubmatch(files["exams.html"])
	start, err := link.Parse(html.UnescapeString(string(first[1])))
	if err != nil {
		t.Fatal(err)
	}
	sc, err := script.Parse(strings.NewReader(start.Scenario), "the link")
	if err != nil {
		t.Fatal(err)
	}
	if logs, load := len(sc.Config.Given.Logs), sc.Config.Workload; logs != 5 || load != script.NoWorkload {
		t.Errorf("the example has %d logs and the workload %q, want 5 and none", logs, load)
	}
}

func TestEveryPageHasAnAudience(t *testing.T) {
	files, _ := fs.Glob(raftarium.Source, "docs/*.md")
	for _, file := range files {
		if pageName(file) == "" {
			t.Errorf("%s is missing from audiences", file)
		}
	}
}

func TestAnchorsAreThoseOfGitHub(t *testing.T) {
	used := anchors{}
	for _, c := range [][2]string{{"1. Raft's log", "1-rafts-log"}, {"run --at", "run---at"}, {"Keys", "keys"}, {"Keys?", "keys-1"}} {
		if got := used.add(c[0]); got != c[1] {
			t.Errorf("%q has the anchor %q, want %q", c[0], got, c[1])
		}
	}
}
