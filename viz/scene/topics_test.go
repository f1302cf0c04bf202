package scene_test

import (
	"strings"
	"testing"

	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene"
)

type topics struct{ AboutProgress, AboutSessions, AboutLeases bool }

// topicsOf returns the topics of a scenario file.
func topicsOf(t *testing.T, text string) topics {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "topics.txt")
	if err != nil {
		t.Fatalf("parsing the scenario that begins %.100q: %v", text, err)
	}
	return topics{scene.AboutProgress(sc), scene.AboutSessions(sc), scene.AboutLeases(sc)}
}

func TestOnlyNotesAndQuestionsEnableTheProgressMarks(t *testing.T) {
	const both = "nextIndex and the session table"
	for line, want := range map[string]bool{
		"at 1s note " + both: true,
		`at 1s ask "Why?" right "So" "` + both + `" | "Not so" "No."`: true,
		"at 1s heal # " + both:          false,
		"  # " + both:                   false,
		`at 1s put c1 x "` + both + `"`: false,
		`at 1s note "Look." # ` + both:  false,
	} {
		expect.Equal(t, "the topics of the line `"+line+"`", topicsOf(t, "servers 3\n"+line+"\n"), topics{AboutProgress: want})
	}
}

func TestCommentsDoNotChangeTheColumnsOfAnyScenario(t *testing.T) {
	for _, file := range scenarios.All() {
		commented := file.Text + "\n  # matchIndex and the session table\n"
		expect.Equal(t, "the topics of "+file.Name+" with a comment on matchIndex and sessions", topicsOf(t, commented), topicsOf(t, file.Text))
	}
}

func TestSettingsAndActionsEnableSessionsAndLeases(t *testing.T) {
	const stop = "\nat 2s note Look."
	for lines, want := range map[string]topics{
		"sessions registered":                {AboutSessions: true},
		"without keep-answers":               {AboutSessions: true},
		"at 1s without session-table" + stop: {AboutSessions: true},
		"at 1s lose reply" + stop:            {AboutSessions: true},
		"at 1s cut s1 -> c1" + stop:          {AboutSessions: true},
		"at 1s lose reply":                   {},
		"at 1s cut c1 -> s1" + stop:          {},
		"reads lease":                        {AboutLeases: true},
		"at 1s reads lease":                  {AboutLeases: true},
		"reads index\nat 1s note A lease.":   {},
	} {
		expect.Equal(t, "the topics of `"+lines+"`", topicsOf(t, "servers 3\n"+lines+"\n"), want)
	}
}

// A scenario about leases tags the servers whose clocks drift, which could point at the culprit.
func TestFindTheBugTagsNoClocks(t *testing.T) {
	for _, c := range cases.All() {
		expect.Equal(t, c.Name+" is about leases", topicsOf(t, c.Text).AboutLeases, false)
	}
	seeded := "servers 3\nbug tench\nreads lease\nat 0s clock s2 -4%\n"
	expect.Equal(t, "a seeded bug's run is about leases", topicsOf(t, seeded).AboutLeases, false)
}
