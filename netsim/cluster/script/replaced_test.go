package script

import (
	"strings"
	"testing"
)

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
		for _, second := range []string{"1s", "2s"} {
			text := "servers 3\nat 1s " + line + "\nat 1s heal\nat " + second + " " + line + "\n"
			sc, err := Parse(strings.NewReader(text), "task.txt")
			if err != nil {
				t.Fatal(err)
			}

			want := ""
			if replaces && second == "1s" {
				want = "Line 4 replaces the `" + verb + "` of line 2, because a task has only one. Delete one of the two lines."
			}
			if got := strings.Join(sc.Warnings(), "\n"); got != want {
				t.Errorf("%shas the warnings %q, want %q", text, got, want)
			}
		}
	}
}
