package promise

import (
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Failure describes a broken promise, or a panic in Step.
type Failure struct {
	// Mistake is a clause without a period, such as "a server voted twice in one term".
	Mistake  string
	Panicked bool
	// StaleRead marks a mistake that breaks linearizability, but leaves the logs intact.
	StaleRead bool
	// Had is a phrase that summarizes the server's past, and may be "". Got is a phrase for the last event.
	Had, Got string
	// Situation lists the same events in full. Only [Table.Simplest] sets it.
	Situation []Line
	// Expected and Found are phrases, such as "no vote" and "a vote for S4 in term 1".
	Expected, Found string
	// Rule states the rule and its reason in full sentences. Note is a further sentence about this situation, or "".
	Rule, Note string
	// Exercise and Step locate the course step that teaches the rule. Both are 0 after a panic.
	Exercise, Step int

	server     raft.ID     // the server that failed
	events     int         // given to all servers, up to the failure
	unfinished []raft.Save // the server's pending writes, if they matter
	story      []string    // the phrases that describe a network's run
}

// Line is a line of a failure's situation: an event if it's numbered, and otherwise a remark.
type Line struct {
	Numbered bool
	Text     string
	Did      []string // phrases for the machine's reaction
}

// Panic returns the Failure, without a situation, for a panic in a machine's Step. Call it from the function that
// recovers.
func Panic(cause any) *Failure {
	return &Failure{
		Mistake:  "a server panicked",
		Panicked: true,
		Expected: "Step to return normally",
		Found:    fmt.Sprintf("panic: %v (%s)", cause, cluster.PanicPlaces()),
		Rule:     "A server must handle this event without panicking, because it can happen in a correct cluster.",
	}
}

func (f *Failure) isClearerThan(other *Failure) bool {
	if f.Panicked != other.Panicked {
		return other.Panicked
	}
	return f.events < other.events
}
