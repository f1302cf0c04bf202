package sheet_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/viz/picture/sheet"
	"raftarium/viz/scene"
)

// captionsOf returns the distinct captions of a run in which S2 refuses its vote to S3, and then one server too few commits.
func captionsOf(t *testing.T, o scene.Options) (captions []string) {
	t.Helper()
	const text = `servers 3
latency 10ms
election 1h..2h
without pre-vote leader-stickiness check-quorum
workload none
at 10ms  timeout s1
at 60ms  crash s3
at 70ms  put c1 x a via s1
at 150ms note The author's words.
at 160ms crash s1
at 160ms restart s3
at 170ms timeout s3
at 200ms timeout s2
at 300ms without majority-to-commit
at 300ms isolate s2
at 310ms put c1 x b via s2
at 400ms crash s2
`
	violated := false
	playWithCaptions(t, text, o, func(s *cluster.Session, caption string) {
		captions = append(captions, caption)
		violated = len(s.Judge().Violations()) > 0
	})
	if !violated {
		t.Fatal("got no violation, want one from the commit without a majority")
	}
	return slices.Compact(captions)
}

// playWithCaptions plays the steps of a scenario, and calls visit after each event.
func playWithCaptions(t *testing.T, text string, o scene.Options, visit func(s *cluster.Session, caption string)) {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "film.txt")
	if err != nil {
		t.Fatalf("parsing the scenario that begins %.60q: %v", text, err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the scenario that begins %.60q: %v", text, err)
	}
	caption := sheet.Captions(o)
	visit(s, caption(s))
	for len(s.Ahead()) > 0 && s.Step() {
		visit(s, caption(s))
	}
}

func TestACaptionSaysWhenAnOldEntryReachesAMajority(t *testing.T) {
	lesson := mustFind(t, "lesson-6")
	const want = "Entry 2, from term 2, is now on 3 of 5 servers."
	told := 0
	playWithCaptions(t, lesson.Text, scene.Options{}, func(s *cluster.Session, caption string) {
		if caption != want {
			return
		}
		told++
		var v cluster.View
		s.View(&v)
		if e := v.Server(3).Raft.Entry(2); e == nil || e.Term != 2 {
			t.Errorf("at the caption %q (%v), S3's entry 2 is %+v, want one of term 2", want, v.Now, e)
		}
		expect.Equal(t, "S4's entry 2 when the caption counts only 3 copies", v.Server(4).Raft.Entry(2), nil)
	})
	if told == 0 {
		t.Errorf("no caption is %q, want it at least once in lesson 6", want)
	}
}

func TestCaptionsReportEventsWithoutRevealingHiddenParts(t *testing.T) {
	for name, c := range map[string]struct {
		options      scene.Options
		want, absent []string
	}{
		"nothing hidden": {
			want:   []string{"S1 wins term 1 once it has 2 of 3 votes.", "S1 committed C1's Put", "S2 has refused to vote for S3 in term 2: both logs", "S2 wins term 3", "S2 crashes"},
			absent: []string{"author", "violat", "Press", "rule", "times out early"},
		},
		"before a question": {
			options: scene.Options{Asking: true},
			want:    []string{"S1 wins term 1", "S2 has refused to vote for S3", "S2 crashes"},
			absent:  []string{"author", "iolat", "It keeps only the term, vote and log", "cannot"},
		},
		"without terms": {
			options: scene.Options{Hidden: script.PartTerms},
			want:    []string{"S3 crashes", `C1 has asked to set x to "a".`, "S1 commits entry 2.", "C1 is told that its Put to x is done."},
			absent:  []string{"wins", "term"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			all := strings.Join(captionsOf(t, c.options), "\n")
			rest := all
			for _, want := range c.want {
				var found bool
				if _, rest, found = strings.Cut(rest, want); !found {
					t.Errorf("%q is missing or too early, want the captions %q in that order, got:\n%s", want, c.want, all)
					break
				}
			}
			for _, absent := range c.absent {
				if strings.Contains(all, absent) {
					t.Errorf("want no %q in the captions, got:\n%v", absent, all)
				}
			}
		})
	}
}

// The narration spells an operation as a line of a scenario, which a reader of a film has never seen.
func TestLessonCaptionsContainNoScenarioSyntax(t *testing.T) {
	notation := regexp.MustCompile(`\b(put|get|append|cas) (v|x|y|month)\b|begins: |\(request \d+, try`)
	for _, lesson := range scenarios.Library() {
		if !lesson.Lesson() {
			continue
		}
		for _, o := range []scene.Options{{}, {Asking: true}, {Hidden: script.PartTerms}} {
			last := ""
			playWithCaptions(t, lesson.Text, o, func(_ *cluster.Session, caption string) {
				if caption != last && notation.MatchString(caption) {
					t.Errorf("%s (Asking = %v, terms hidden = %v) has the caption %q, want plain words in place of the scenario syntax %q",
						lesson.Name, o.Asking, o.Hidden == script.PartTerms, caption, notation.FindString(caption))
				}
				last = caption
			})
		}
	}
}

func TestAFilmCaptionsOnlyTheResultsOfRepeatedPuts(t *testing.T) {
	const text = `servers 3
latency 4ms
workload none
at 10ms  timeout s1
at 100ms put c1 x a via s1
at 200ms put c1 x b via s1
at 300ms note The end.
`
	all := ""
	playWithCaptions(t, text, scene.Options{}, func(_ *cluster.Session, caption string) { all += caption + "\n" })
	for caption, want := range map[string]bool{`asks to set x to "a"`: true, `asks to set x to "b"`: false, `has set x to "b"`: true} {
		if got := strings.Contains(all, caption); got != want {
			t.Errorf("after Puts of a and then b, some caption contains %q: got %v, want %v; captions: %q", caption, got, want, slices.Compact(strings.Split(all, "\n")))
		}
	}
}
