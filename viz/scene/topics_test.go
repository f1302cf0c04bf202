package scene_test

import (
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene"
)

// topicsOf returns the results of AboutProgress and AboutSessions for a scenario file.
func topicsOf(t *testing.T, text string) [2]bool {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "topics.txt")
	if err != nil {
		t.Fatalf("parsing the scenario that begins %.100q: %v", text, err)
	}
	return [2]bool{scene.AboutProgress(sc), scene.AboutSessions(sc)}
}

func TestOnlyNotesAndQuestionsEnableTheProgressAndSessionColumns(t *testing.T) {
	const both = "nextIndex and the session table"
	for line, want := range map[string]bool{
		"at 1s note " + both: true,
		`at 1s ask "Why?" right "So" "` + both + `" | "Not so" "No."`: true,
		"at 1s heal # " + both:          false,
		"  # " + both:                   false,
		`at 1s put c1 x "` + both + `"`: false,
		`at 1s note "Look." # ` + both:  false,
	} {
		if got := topicsOf(t, "servers 3\n"+line+"\n"); got != [2]bool{want, want} {
			t.Errorf("with the line %q, AboutProgress and AboutSessions are %v, want both %v", line, got, want)
		}
	}
}

func TestCommentsDoNotChangeTheColumnsOfAnyScenario(t *testing.T) {
	for _, file := range scenarios.All() {
		commented := file.Text + "\n  # matchIndex and the session table\n"
		if got, want := topicsOf(t, commented), topicsOf(t, file.Text); got != want {
			t.Errorf("%s: with a comment added, AboutProgress and AboutSessions are %v, want %v", file.Name, got, want)
		}
	}
}
