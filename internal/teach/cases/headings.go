package cases

import (
	"fmt"
	"slices"
)

// The headings of a case's first note and of its repaired run.
const (
	ReportHeading   = "A user's report"
	RepairedHeading = "The same run, repaired"
)

// Steps returns the stops of a case's steps, counted from 0. question is the stop of its first question, which has one
// choice for each step. The steps are the notes just before it, so a file with too few of them has none.
func Steps(question, choices int) (stops []int) {
	first := question - choices
	if first < 1 { // stop 0 is the report
		return nil
	}
	for stop := first; stop < question; stop++ {
		stops = append(stops, stop)
	}
	return stops
}

// StepHeading returns a heading such as "Step 2 of 5" if stop is one of steps, and "" otherwise.
func StepHeading(steps []int, stop int) string {
	index := slices.Index(steps, stop)
	if index < 0 {
		return ""
	}
	return fmt.Sprintf("Step %d of %d", index+1, len(steps))
}

// Stop holds the facts about a stop that its heading depends on.
type Stop struct {
	Choices int  // 0 unless the stop is a question
	Rewinds bool // the previous stop is in another future
}

// Headings returns each stop's heading, or "", for a page that shows the whole case at once. It names the report, the
// steps, and the first note of the repaired run. A file without a question isn't played as a case, and gets none.
func Headings(stops []Stop) []string {
	headings := make([]string, len(stops))
	question := slices.IndexFunc(stops, func(s Stop) bool { return s.Choices > 0 })
	if question < 0 {
		return headings
	}

	if question > 0 {
		headings[0] = ReportHeading
	}
	steps := Steps(question, stops[question].Choices)
	for _, stop := range steps {
		headings[stop] = StepHeading(steps, stop)
	}

	// The repaired run is the last future, provided that it follows all the questions.
	for i := len(stops) - 1; stops[i].Choices == 0; i-- {
		if stops[i].Rewinds {
			headings[i] = RepairedHeading
			break
		}
	}
	return headings
}
