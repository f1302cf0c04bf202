package dialog

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/widget"
)

// maxListedExpectations limits the dialog's length, because a generated scenario may have thousands of "expect" lines.
const maxListedExpectations = 20

// CountFailedExpectations returns a label such as "2 expectations failed", or "" if all of them held.
func CountFailedExpectations(results []cluster.Expectation) string {
	failed := 0
	for i := range results {
		if !results[i].OK {
			failed++
		}
	}
	if failed == 0 {
		return ""
	}
	return fmt.Sprint(failed, words.ByCount(failed, " expectation", " expectations"), " failed")
}

// FailedExpectations returns a dialog that lists the scenario's "expect" lines that didn't hold.
func FailedExpectations(results []cluster.Expectation) widget.Message {
	m := widget.Message{Title: CountFailedExpectations(results), Prose: true}
	for _, e := range results {
		if e.OK {
			continue
		}
		if len(m.Findings) == maxListedExpectations {
			m.Text = "To see them all, run the scenario with `raftarium run`."
			break
		}
		if len(m.Findings) == 0 {
			m.Remedy = widget.Item{Label: "Go to the first failure", Intent: widget.Visit{Event: e.Event}}
		}
		m.Findings = append(m.Findings, widget.Finding{
			Heading: fmt.Sprintf("At %s, the scenario expects: %v", words.Clock(e.At.Duration()), e.Fact),
			Text:    "In this run: " + e.Actual + ".",
			Tone:    widget.Wrong,
		})
	}
	return m
}
