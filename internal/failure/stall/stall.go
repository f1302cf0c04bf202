// Package stall describes who is waiting for whom in a cluster that has stopped making progress. It works from the
// requests and replies sent during the stall, so it suits any implementation.
//
// A [History] collects events during a replay, and [History.Describe] turns them into [Section] values. Start with
// analysis.sections, which chooses what to describe.
//
// Every sentence states an observed fact: a message count, a timer, or the state that a machine (a Raft node, service
// or client) reports. None claims a cause, because the code under test may break any rule.
package stall

import (
	"math"
	"time"

	"raftarium/netsim"
)

const (
	// longWait is the shortest wait that counts as a stall. It is longer than an election usually takes.
	longWait = 500 * time.Millisecond
	// slowTime is how long a message or write must take to be worth mentioning.
	slowTime = 50 * time.Millisecond

	never = netsim.Time(math.MaxInt64)
)

// Section describes one wait.
type Section struct {
	// Heading says who is waiting, since when, and for what.
	Heading string
	// Rows say what the others did meanwhile.
	Rows []Row
	// Secondary means that another section is more likely to show the cause.
	Secondary bool
}

// Row is a statement about the servers in Label. If Label is empty, Text is a complete sentence.
type Row struct {
	Label, Text string
	// Optional marks an unremarkable row that can be dropped to fit the terminal.
	Optional bool
}

func (s *Section) remark(text string) { s.Rows = append(s.Rows, Row{Text: text}) }
