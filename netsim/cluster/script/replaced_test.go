package script

import (
	"strings"
	"testing"
)

func TestSavedReplayGetsNoWarningAboutAReplacedSolution(t *testing.T) {
	const task = "servers 3\nat 1s solution Wait\nat 1s note Play.\n"
	for _, replay := range []string{"at 1s event 9 solution Wait\n", "at 1s event 9 with session-table\nat 1s event 10 solution Wait\n"} {
		sc, err := Parse(strings.NewReader(task+replay), "saved.txt")
		if err != nil {
			t.Fatalf("parsing %q: %v", task+replay, err)
		}
		if got := sc.Warnings(); len(got) > 0 {
			t.Errorf("Parse(%q) warns %q, want no warning, because the solution with an event number is a saved replay", task+replay, got)
		}
	}
}

func TestALineThatReplacesAnotherOfItsTaskGetsAWarning(t *testing.T) {
	for line, replaces := range map[string]bool{
		`moment "a" "b"`:       true,
		`flaw "a" "b"`:         true,
		`turn 500ms`:           true,
		`solution Time out S2`: true,
		`move isolate`:         false,
		`goal s2 leads "a"`:    false,
		`deadend s2 leads "a"`: false,
	} {
		verb, _, _ := strings.Cut(line, " ")
		for name, second := range map[string]string{"in the same task": "1s", "in a later task": "2s"} {
			text := "servers 3\nat 1s " + line + "\nat 1s heal\nat " + second + " " + line + "\n"
			sc, err := Parse(strings.NewReader(text), "task.txt")
			if err != nil {
				t.Fatalf("parsing %q: %v", text, err)
			}

			want := ""
			if replaces && second == "1s" {
				want = "Line 4 replaces the `" + verb + "` of line 2, because a task can have only one such line. Delete one of the two lines."
			}
			if got := strings.Join(sc.Warnings(), "\n"); got != want {
				t.Errorf("a second `%s` %s: Parse(%q) warns %q, want %q", verb, name, text, got, want)
			}
		}
	}
}
