package servicetest

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// Applied returns an event that applies command at index, in term 1.
func Applied(index raft.Index, command kv.Command) *kv.Applied {
	return &kv.Applied{Entries: []raft.Entry{{Term: 1, Index: index, Kind: raft.EntryCommand, Data: command.AppendTo(nil)}}}
}

// encode is like AppendTo(nil), but allocates only once for a short command. The tables encode tens of thousands.
func encode(command kv.Command) []byte { return slices.Clip(command.AppendTo(make([]byte, 0, 32))) }

// NewServerTwins returns twins that start as fresh servers with the given log limit.
func NewServerTwins(r *lab.T, logLimit int) spy.ServerTwins {
	return spy.ServerTwins{Begin: func() *spy.Service { return spy.FreshService(r.Code.Server, logLimit) }, Had: "just started"}
}

// ExpectPerformed applies command and checks that Performed describes it correctly. m supplies the context for a
// failure.
func ExpectPerformed(s *spy.Service, m spy.Mismatch, index raft.Index, command kv.Command, duplicate bool) {
	performed := s.Step(Applied(index, command)).Performed
	m.Got = fmt.Sprintf("Applied with operation %d from C%d at index %d", command.Seq, command.Client, index)
	m.Require(len(performed) == 1, "exactly one element in Performed", fmt.Sprintf("%d elements", len(performed)))

	got := performed[0]
	m.Compare("an element of Performed",
		spy.Is("Index", got.Index, index),
		spy.Is("Client", got.Client, command.Client),
		spy.Is("Seq", got.Seq, command.Seq),
		spy.Is("Kind", got.Kind, command.Op.Kind),
		spy.Is("Duplicate", got.Duplicate, duplicate))
}
