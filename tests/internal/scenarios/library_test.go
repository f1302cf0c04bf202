package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	shipped "raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func mustFind(t testing.TB, name string) shipped.Scenario {
	t.Helper()
	file, found := shipped.Find(name)
	if !found {
		t.Fatalf("the library has no scenario %s", name)
	}
	return file
}

// futures returns each future of a file as a scenario. Seed 0 selects the seed in the file.
func futures(t testing.TB, s shipped.Scenario, seed int) (list []script.Scenario) {
	t.Helper()
	// Scenarios of the first release have their expectations in comments, so that no flag gives them
	// status 7.
	sc, err := script.Parse(strings.NewReader(strings.ReplaceAll(s.Text, "\n#? ", "\n")), s.File())
	if err != nil {
		t.Fatalf("parsing %s: %v", s.Name, err)
	}
	if seed != 0 {
		sc.Config.Seed = uint64(seed)
	}
	for _, f := range sc.Branches() {
		list = append(list, script.Scenario{Config: sc.Config, Set: sc.Set, Steps: f.Steps})
	}
	return list
}

func start(t testing.TB, sc script.Scenario) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(code, &sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening a run with %+v: %v", sc.Config, err)
	}
	return s
}

// wait lets time pass, and ignores violations.
func wait(s *cluster.Session, d time.Duration) {
	for end := s.Now() + netsim.Time(d); !s.AdvanceTo(end); {
	}
}

// play runs a scenario to its end.
func play(t testing.TB, sc script.Scenario) *cluster.Session {
	t.Helper()
	s := start(t, sc)
	wait(s, sc.Config.For)
	return s
}

func failures(s *cluster.Session) []cluster.Expectation {
	return slices.DeleteFunc(slices.Clone(s.Expectations()), func(e cluster.Expectation) bool { return e.OK })
}

func isFlaw(st script.Step) bool {
	_, is := st.Action.(script.Flaw)
	return is
}

func TestEveryExpectationHoldsOnTwentySeeds(t *testing.T) {
	for _, file := range shipped.Library() {
		for seed := range slow.Count(1, 21) {
			for i, sc := range futures(t, file, seed) {
				s, where := play(t, sc), fmt.Sprintf("%s, future %d, seed %d", file.Name, i+1, sc.Config.Seed)
				for _, e := range failures(s) {
					t.Errorf("%s: at %v, expected %v, but %s", where, e.At, e.Fact, e.Actual)
				}
				// A puzzle may start before anything has happened. The test of its solution checks that future.
				isChecked := len(s.Expectations()) > 0 || slices.ContainsFunc(sc.Steps, isFlaw)
				if !isChecked {
					t.Errorf("%s: nothing checks this future, want an expect or a flaw step", where)
				}
				expect.Len(t, where+": skipped steps", s.Skipped(), 0)
				expect.Len(t, where+": steps left after the end", s.Ahead(), 0)
				if promises[file.File()] != nil {
					continue // the promise checks the verdict
				}
				if all := s.Final().Violations; len(all) > 0 {
					v := all[0] // the others are its consequences
					if !slices.ContainsFunc(s.Expectations(), func(e cluster.Expectation) bool { return e.Fact.Property == string(v.Property) }) {
						t.Errorf("%s: unexpected violation of %s: %s", where, v.Property, v.Text)
					}
				}
			}
		}
	}
}

func TestEveryExpectationWasFalseEarlier(t *testing.T) {
	// The notes of the introduction say that these have not changed yet.
	stillTrue := []string{"s2 log empty", "s3 log empty", "not s3 leads", "s2 electable"}
	for _, file := range shipped.Library() {
		for _, sc := range futures(t, file, 0) {
			for _, e := range play(t, sc).Expectations() {
				if e.Fact.Kind == script.FactLog && len(e.Fact.Terms) > 0 && slices.Equal(e.Fact.Terms, sc.Config.Given.Log(e.Fact.Server)) {
					continue // it states that a given log has survived
				}
				if file.Name == shipped.Intro && slices.Contains(stillTrue, e.Fact.String()) {
					continue
				}
				s := start(t, sc)
				for ok, _ := s.Holds(e.Fact); ok; ok, _ = s.Holds(e.Fact) {
					if s.Events() >= e.Event || !s.Step() {
						t.Errorf("%s: %q holds from the start to %v, want it false at some point, or expecting it proves nothing", file.Name, e.Fact, e.At)
						break
					}
				}
			}
		}
	}
}

func TestEveryScenarioHasAHeaderAndShortStops(t *testing.T) {
	const longest = 130 // characters that fit a slide
	hasFacts := regexp.MustCompile(`^"needs raftarium format [345789]"`)
	var topics []string
	for _, file := range shipped.Library() {
		if i := slices.Index(topics, file.Topic()); i < 0 {
			topics = append(topics, file.Topic())
		} else if i != len(topics)-1 {
			t.Errorf("%s is not next to the other files of the topic %q in the library", file.Name, file.Topic())
		}
		if file.Topic() == "" {
			t.Errorf("%s has no topic, want a line such as `# topic: Elections` in its header", file.Name)
		}
		if file.Summary() == "" {
			t.Errorf("%s has the title %q, want the form `# Heading: summary` in its first comment", file.Name, file.Title)
		}
		if got, want := hasFacts.MatchString(file.Text), !strings.Contains(file.Text, "\n#? "); got != want {
			t.Errorf("%s matches %#q: got %t, want %t (a file has either that header or #? lines)", file.Name, hasFacts, got, want)
		}
		stops := map[int]bool{} // by line
		for _, sc := range futures(t, file, 0) {
			if at, _ := file.Picture(); at > sc.Config.For {
				t.Errorf("%s has its picture at %v, want it by its end at %v", file.Name, at, sc.Config.For)
			}
			for _, st := range sc.Steps {
				var text string
				switch a := script.Final(st.Action).(type) {
				case script.Note:
					text = a.Text
				case script.Ask:
					text = a.Question
				}
				if n := utf8.RuneCountInString(text); n > longest {
					t.Errorf("%s:%d: %q has %d characters, want at most %d to fit a slide", file.File(), st.Line, text, n, longest)
				}
				if text != "" && st.Action.Verb() != "when" {
					stops[st.Line] = true
				}
			}
		}
		switch n := len(stops); {
		case n < 2:
			t.Errorf("%s has %d stops, want at least 2", file.Name, n)
		case n < 7 && file.Lesson():
			t.Errorf("%s has %d stops, want at least 7 in a lesson", file.Name, n)
		case n > 11 && file.Name != shipped.Intro:
			t.Errorf("%s has %d stops, want at most 11", file.Name, n)
		}
	}
}

// BenchmarkLibrary plays all futures of all files. The goal is two seconds.
func BenchmarkLibrary(b *testing.B) {
	for b.Loop() {
		for _, file := range shipped.Library() {
			for _, sc := range futures(b, file, 0) {
				play(b, sc).Final()
			}
		}
	}
}

// An automatic name states the first difference, which need not be the cause of the outcome.
func TestFuturesHaveNames(t *testing.T) {
	for _, file := range shipped.Library() {
		for line := range strings.Lines(file.Text) {
			// figure8-futures is the example of automatic names.
			if strings.HasPrefix(line, "future ") && !strings.Contains(line, `"`) && file.Name != "figure8-futures" {
				t.Errorf("%s has the line %q, want a quoted name for the future", file.Name, line)
			}
		}
	}
}
