package lecture_test

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/lecture"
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
	for _, c := range []struct{ steps, second, want string }{
		{"at 1s crash s1", "", ""},
		{"at 1ms when s1 leads note B;at 2ms note A;at 50ms note C", "", "A0 B0 C0 "},
		{"at 1ms note A;at 1ms when s1 leads note B", "", "A0 B0 "},
		{"at 1ms note A;at 1ms when s1 leads when s2 leads note B", "", "A0 task "},
		{"at 1ms note A;at 1ms when s2 leads crash s2", "", "A0 "},
		{"at 1ms note A;at 50ms note B;at 50ms expect s2 leads", "", "A0 B0 failed "},
		{"at 1ms note A;at 9ms " + ask + ";at 50ms expect s2 leads;at 50ms note B", "", "A0 Q0 failed B0 failed "},
		{"at 1ms note A;at 50ms note B", "at 1ms note A;at 9ms crash s1;at 20ms note C", "A0 B0 C1 "},
		{"at 1ms note A;at 50ms note B", "at 1ms note A;at 9ms crash s1", "A0 B0 "},
		{"at 1ms crash s2;at 1ms note A", "at 1ms crash s3;at 1ms note A", "A0 A1 "},
	} {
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
			t.Errorf("steps %q, second future %q: got the stops (text and future) %q and the error %v, want %q", c.steps, c.second, got, err, c.want)
		}
		o := lecture.NewOutline(code, sc)
		for !o.Work(1) {
		}
		if !reflect.DeepEqual(o.Stops, stops) {
			t.Errorf("%s: event by event, the stops are %+v, want %+v", c.steps, o.Stops, stops)
		}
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
		t.Fatal(err)
	}
	sc, err := script.Parse(strings.NewReader(string(text)), "old")
	if err != nil {
		t.Fatalf("parsing format3.txt: %v", err)
	}
	stops, err := lecture.Stops(code, sc)
	failed := func(s lecture.Stop) bool { return s.Failed != "" }
	if err != nil {
		t.Fatalf("finding the stops of format3.txt: %v", err)
	}
	if len(stops) != 10 {
		t.Fatalf("got %d stops, want 10: %+v", len(stops), stops)
	}
	if stops[3].Ask == nil {
		t.Error("stop 3 has no question, want one")
	}
	expect.Equal(t, "the last stop is a task", stops[9].Task, true)
	if slices.ContainsFunc(stops, failed) {
		t.Errorf("got the stops %+v, want no failed one", stops)
	}
}

func TestTheSearchEndsWhenNoStopCanFollow(t *testing.T) {
	for _, when := range []string{"when s2 leads crash s2", "when s1 leads note B"} {
		sc := parse(t, "at 1ms note A;at 1ms "+when)
		sc.Config.For = script.MaxDuration
		if o := lecture.NewOutline(code, sc); !o.Work(5000) {
			t.Errorf("%s: the search is still running after 5000 events, want it finished", when)
		}
	}
}
