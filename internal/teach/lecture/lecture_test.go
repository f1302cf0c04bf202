package lecture_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

var code = builtin.Code()

func parse(t *testing.T, steps string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader("servers 3\nworkload none\nelection 5s..6s\nfor 1s\nat 1ms timeout s1\n"+strings.ReplaceAll(steps, ";", "\n")), "test")
	if err != nil {
		t.Fatalf("parsing the steps %q: %v", steps, err)
	}
	return sc
}

const ask = `ask "Q" right "a" "b" | "c" "d"`

func TestStopsListsNotesQuestionsAndTasks(t *testing.T) {
	for _, c := range []struct{ name, steps, second, want string }{
		{"no notes", "at 1s crash s1", "", ""},
		{"a conditional note waits for its fact", "at 1ms when s1 leads note B;at 2ms note A;at 50ms note C", "", "A0 B0 C0 "},
		{"a condition that comes true", "at 1ms note A;at 1ms when s1 leads note B", "", "A0 B0 "},
		{"a note that never fires makes a task", "at 1ms note A;at 1ms when s1 leads when s2 leads note B", "", "A0 task "},
		{"a crash that never fires makes no task", "at 1ms note A;at 1ms when s2 leads crash s2", "", "A0 "},
		{"a failed expectation", "at 1ms note A;at 50ms note B;at 50ms expect s2 leads", "", "A0 B0 failed "},
		{"a failed expectation after a question", "at 1ms note A;at 9ms " + ask + ";at 50ms expect s2 leads;at 50ms note B", "", "A0 Q0 failed B0 failed "},
		{"a second future with its own note", "at 1ms note A;at 50ms note B", "at 1ms note A;at 9ms crash s1;at 20ms note C", "A0 B0 C1 "},
		{"a second future without its own note", "at 1ms note A;at 50ms note B", "at 1ms note A;at 9ms crash s1", "A0 B0 "},
		{"the same note after a fork", "at 1ms crash s2;at 1ms note A", "at 1ms crash s3;at 1ms note A", "A0 A1 "},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc := parse(t, c.steps)
			if c.second != "" {
				sc.Futures = []script.Future{{Steps: sc.Steps}, {Steps: parse(t, c.second).Steps}}
			}
			stops, err := lecture.Stops(code, sc)
			got := ""
			for _, s := range stops {
				if got += fmt.Sprint(s.Text, s.Future, " "); s.Task {
					got += "task "
				}
				if s.Failed != "" {
					got += "failed "
				}
			}
			if got != c.want || err != nil {
				t.Errorf("steps %q, second future %q: the stops (A0 is note A in the first future) are\n got %q (error %v)\nwant %q", c.steps, c.second, got, err, c.want)
			}
			o := lecture.NewOutline(code, sc)
			for !o.Work(1) {
			}
			expect.DeepEqual(t, "an Outline's stops, found event by event, compared with those of Stops", o.Stops, stops)
		})
	}
}

func TestPictureAtPrefersAQuestionThenTheLastNote(t *testing.T) {
	for steps, want := range map[string]string{
		"at 5ms crash s2": "5ms",
		"at 2ms note A;at 3ms note B;at 5ms crash s2":    "3ms",
		"at 2ms note A;at 3ms " + ask + ";at 5ms note B": "3ms",
	} {
		if got := lecture.PictureAt(parse(t, steps)).Duration().String(); got != want {
			t.Errorf("PictureAt(%q) = %s, want %s", steps, got, want)
		}
	}
}

// The file comes from the first release with format 3. Do not change it.
func TestALessonOfFormat3KeepsItsStops(t *testing.T) {
	text, err := os.ReadFile("testdata/format3.txt")
	if err != nil {
		t.Fatalf("reading the sample lesson: %v", err)
	}
	sc, err := script.Parse(strings.NewReader(string(text)), "old")
	if err != nil {
		t.Fatalf("parsing format3.txt: %v", err)
	}
	stops, err := lecture.Stops(code, sc)
	if err != nil {
		t.Fatalf("finding the stops of format3.txt: %v", err)
	}
	if len(stops) != 10 {
		t.Fatalf("got %d stops, want 10: %+v", len(stops), stops)
	}
	if stops[3].Ask == nil {
		t.Errorf("the fourth stop, %q, has no question, want one", stops[3].Text)
	}
	expect.Equal(t, "the last stop is a task", stops[9].Task, true)
	for _, s := range stops {
		expect.Equal(t, fmt.Sprintf("failed expectation at the stop %q", s.Text), s.Failed, "")
	}
}

func TestTheSearchEndsWhenNoStopCanFollow(t *testing.T) {
	for _, when := range []string{"when s2 leads crash s2", "when s1 leads note B"} {
		sc := parse(t, "at 1ms note A;at 1ms "+when)
		sc.Config.For = script.MaxDuration
		if o := lecture.NewOutline(code, sc); !o.Work(5000) {
			t.Errorf("with the last step %q, the search for stops is still running after 5000 events, want it finished", when)
		}
	}
}
