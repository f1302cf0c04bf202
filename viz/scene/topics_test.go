package scene_test

import (
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene"
)

type topics struct{ AboutProgress, AboutSessions bool }

// topicsOf returns the results of AboutProgress and AboutSessions for a scenario file.
func topicsOf(t *testing.T, text string) topics {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "topics.txt")
	if err != nil {
		t.Fatalf("parsing the scenario that begins %.100q: %v", text, err)
	}
	return topics{scene.AboutProgress(sc), scene.AboutSessions(sc)}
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
		expect.Equal(t, "the topics of the line `"+line+"`", topicsOf(t, "servers 3\n"+line+"\n"), topics{want, want})
	}
}

func TestCommentsDoNotChangeTheColumnsOfAnyScenario(t *testing.T) {
	for _, file := range scenarios.All() {
		commented := file.Text + "\n  # matchIndex and the session table\n"
		expect.Equal(t, "the topics of "+file.Name+" with a comment on matchIndex and sessions", topicsOf(t, commented), topicsOf(t, file.Text))
	}
}
