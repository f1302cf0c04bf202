package cases_test

import (
	"strings"
	"testing"

	"raftarium/internal/teach/cases"
	"raftarium/internal/testutil/expect"
)

func TestHeadingsFollowTheOrderOfTheStops(t *testing.T) {
	kinds := map[rune]cases.Stop{'n': {}, 'r': {Rewinds: true}, '?': {Choices: 2}}
	for outline, want := range map[string]string{ // n: note, r: note in another future, ?: question with two choices
		"nrnn?rrn": "A user's report||Step 1 of 2|Step 2 of 2|||The same run, repaired|",
		"nnn?n":    "A user's report|Step 1 of 2|Step 2 of 2||",
		"nnn?r?n":  "A user's report|Step 1 of 2|Step 2 of 2||||", // the last future has a question
		"nn?":      "A user's report||",                           // too few notes for the steps
		"?n":       "|",
		"nr":       "|",
	} {
		var stops []cases.Stop
		for _, kind := range outline {
			stops = append(stops, kinds[kind])
		}
		expect.Equal(t, "the headings of "+outline, strings.Join(cases.Headings(stops), "|"), want)
	}
}
