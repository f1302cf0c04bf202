// Package textkind decides by its form whether a text is a scenario, a table of logs, a history or a recording. The
// commands, the window and the page all ask it, and then run only that kind's reader. A text with a mistake therefore
// gets advice in its own notation.
package textkind

import (
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
)

// Kind is a kind of text. Its value names it in a message.
type Kind string

// The kinds. Package script reads both Logs and Scenario.
const (
	Unknown   Kind = "" // no line has a known form, so the caller may try the reader that it expects
	Logs      Kind = "a set of logs"
	Scenario  Kind = "a scenario"
	History   Kind = "a history"
	Recording Kind = "a recording"
)

// HeadSize is the number of bytes at the start of a text that decide its kind.
const HeadSize = history.MaxText

// Limits that keep the decision fast for any text.
const (
	maxLines     = 1000 // apart from comments
	maxLineBytes = 2000
)

// Of returns the kind of a text in any encoding that package plaintext supports. The text need not be valid.
//
// Each line counts for the kind whose form it has, and prose counts for none. So a history stays a history below the
// title "Clients: 2", and a table stays a table above a remark that quotes an operation.
func Of(text string) Kind {
	text = text[:min(len(text), HeadSize)]
	if recording.Is(text) {
		return Recording
	}

	if history.HasHeading(text) { // its rows may have any order of columns
		return History
	}

	counts := map[Kind]int{}
	lines := 0
	for line := range strings.Lines(plaintext.Text([]byte(text))) {
		line = strings.TrimRight(line[:min(len(line), maxLineBytes)], "\n")
		if content := strings.TrimSpace(line); content == "" || content[0] == '#' {
			continue
		}
		counts[kindOfLine(line)]++
		if lines++; lines == maxLines {
			break
		}
	}

	switch {
	case counts[History] > 0 && counts[History] >= counts[Logs]+counts[Scenario]:
		return History
	case counts[Scenario] > 0:
		return Scenario
	case counts[Logs] > 0:
		return Logs
	}
	return Unknown
}

func kindOfLine(line string) Kind {
	switch {
	case script.IsTableLine(line):
		return Logs
	case script.IsScenarioLine(line):
		return Scenario
	case history.Is(line):
		return History
	}
	return Unknown
}
