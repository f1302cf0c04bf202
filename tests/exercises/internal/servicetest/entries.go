package servicetest

import (
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// Applied returns the event for a command in an entry of term 1.
func Applied(index raft.Index, command kv.Command) *kv.Applied {
	return &kv.Applied{Entries: []raft.Entry{{Term: 1, Index: index, Kind: raft.EntryCommand, Data: command.AppendTo(nil)}}}
}

// NewServerTwins returns two new servers with a LogLimit, and without events yet.
func NewServerTwins(r *lab.T, logLimit int) spy.ServerTwins {
	return spy.ServerTwins{Begin: func() *spy.Service { return spy.FreshService(r.Code.Server, logLimit) }, Had: "just started"}
}

// ExpectPerformed gives a server the entry of a command, and fails in the situation of m unless Performed describes it.
func ExpectPerformed(s *spy.Service, m spy.Mismatch, index raft.Index, command kv.Command, duplicate bool) {
	performed := s.Step(Applied(index, command)).Performed
	m.Got = fmt.Sprintf("Applied with operation %d of C%d at index %d", command.Seq, command.Client, index)
	m.Require(len(performed) == 1, "one element in Performed", fmt.Sprintf("%d elements", len(performed)))

	got := performed[0]
	m.Compare("an element of Performed",
		spy.Is("Index", got.Index, index),
		spy.Is("Client", got.Client, command.Client),
		spy.Is("Seq", got.Seq, command.Seq),
		spy.Is("Kind", got.Kind, command.Op.Kind),
		spy.Is("Duplicate", got.Duplicate, duplicate))
}
