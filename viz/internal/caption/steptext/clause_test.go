package steptext

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestSelectedClausesStillMakeSentences(t *testing.T) {
	l := line{subject: "S1"}
	l.because("Entry 7 conflicts", "deletes entry 7", "appends “a. b”", "answers C1")
	l.does("restarts its timer")

	for _, c := range []struct {
		dropped []string
		want    string
	}{
		{nil, "Entry 7 conflicts, so S1 deletes entry 7, appends “a. b”, and answers C1. S1 restarts its timer."},
		{[]string{"answers C1"}, "Entry 7 conflicts, so S1 deletes entry 7, and appends “a. b”. S1 restarts its timer."},
		{[]string{"appends “a. b”"}, "Entry 7 conflicts, so S1 deletes entry 7, and answers C1. S1 restarts its timer."},
		{[]string{"Entry 7 conflicts"}, "S1 deletes entry 7, appends “a. b”, and answers C1. It restarts its timer."},
		{[]string{"deletes entry 7", "answers C1"}, "Entry 7 conflicts. S1 appends “a. b”. It restarts its timer."},
	} {
		kept := Select(l.clauses, func(clause Clause) bool { return !slices.Contains(c.dropped, clause.Text) })
		expect.Equal(t, "the text", Write("S1", kept), c.want)
	}
}
