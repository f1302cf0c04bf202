// Package stall describes who waits for whom in a cluster that makes no progress. It counts the
// requests and replies of the stall, so it works for any implementation.
//
// Each sentence states a fact of the run: a count of messages, a timer, or the state that a machine
// reports. None names a cause, because the code that runs may break any rule.
package stall

import (
	"math"
	"time"

	"raftarium/netsim"
)

const (
	// longWait is the shortest wait that counts as a stall. It is longer than an election usually takes.
	longWait = 500 * time.Millisecond
	// slowTime is the time from which the duration of a message or a write is worth a mention.
	slowTime = 50 * time.Millisecond

	never = netsim.Time(math.MaxInt64)
)

// Section describes one wait.
type Section struct {
	// Heading says who waits, since when, and for what.
	Heading string
	// Rows say what the others did meanwhile.
	Rows []Row
	// Secondary means that another section is more likely to show the cause.
	Secondary bool
}

// Row is a statement about the servers in its label. Without a label, it is a whole sentence.
type Row struct {
	Label, Text string
	// Optional means that the row shows nothing unusual, so a full terminal may leave it out.
	Optional bool
}

func (s *Section) remark(text string) { s.Rows = append(s.Rows, Row{Text: text}) }
