package exam

// These checks expose in a few events what would take a run many.

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var appendA = kv.Op{Kind: kv.Append, Key: "x", Value: "a"}

const duplicateRule = "A write is a duplicate only if its sequence number is less than or equal to its client's number in the session table. A server must skip a duplicate, and set the field Duplicate in Performed. The server must perform all other writes."

// expectAppends applies commands, which must each append "a", and checks that only exact duplicates are skipped.
func expectAppends(r *lab.T, mistake string, commands ...kv.Command) {
	s := spy.FreshService(r.Code.Server, 0)
	want := ""
	for i, command := range commands {
		isRepeated := slices.Contains(commands[:i], command)
		m := spy.Mismatch{Mistake: mistake, Had: fmt.Sprintf("the value %q for key x", want), Rule: duplicateRule}
		if !isRepeated {
			want += "a"
		}
		servicetest.ExpectPerformed(s, m, raft.Index(i+1), command, isRepeated)
		m.Got = fmt.Sprintf(`Applied with an Append of "a" to x (operation %d from C%d)`, command.Seq, command.Client)
		m.Compare("", spy.Is("the value", s.Value("x"), want))
	}
}

func appendOf(client kv.ClientID, seq uint64) kv.Command {
	return kv.Command{Client: client, Seq: seq, Op: appendA}
}

// performsNewCommands checks that new commands aren't mistaken for duplicates.
func performsNewCommands(r *lab.T) {
	expectAppends(r, "a server did not treat a new command as new", appendOf(1, 1), appendOf(2, 1), appendOf(1, 2))
}

// skipsDuplicate checks that a duplicate is skipped and reported, but still gets OK.
func skipsDuplicate(r *lab.T) {
	expectAppends(r, "a server mishandled a series of new and duplicate commands", appendOf(1, 1), appendOf(2, 3), appendOf(1, 1), appendOf(2, 3), appendOf(1, 2))

	s := spy.FreshService(r.Code.Server, 0)
	s.Apply(1, 1, appendA)
	if s.Request(1, 1, appendA) { // a server may instead reply immediately
		s.Apply(1, 1, appendA)
	}
	m := spy.Mismatch{
		Mistake: "a server did not send exactly one OK reply to a duplicate",
		Had:     "applied operation 1 from C1",
		Got:     "a retry of that operation, the answer Accepted, and its entry",
		Rule:    "The first reply may have been lost, and then the client is still waiting. So a server must reply to a duplicate just as it replies to any other command.",
	}
	m.Require(len(s.Replies) == 1, "one reply", fmt.Sprintf("%d replies", len(s.Replies)))
	m.Compare("a reply", spy.Is("Status", s.Replies[0].Status, kv.OK))
}

// tableInState checks that Clone and AppendState cover the session table.
func tableInState(r *lab.T) {
	twins := servicetest.NewServerTwins(r, 0)
	twins.One = []kv.ServerEvent{servicetest.Applied(1, appendOf(1, 1))}
	twins.Other = []kv.ServerEvent{servicetest.Applied(1, appendOf(2, 1))}
	twins.Then = []kv.ServerEvent{servicetest.Applied(2, appendOf(1, 1))}
	twins.Check()
}

// restoresTable checks that snapshots include the session table.
func restoresTable(r *lab.T) {
	const logLimit = 100
	leader := spy.FreshService(r.Code.Server, logLimit)
	leader.Apply(1, 1, appendA)
	for seq := range uint64(40) {
		leader.Apply(2, seq+1, kv.Op{Kind: kv.Put, Key: "y", Value: "b"})
	}
	if len(leader.Offers) == 0 {
		return // exercise 6 reports this
	}

	const rule = "The session table is part of the state. So a server must encode the table along with the values, and replace the table and the values on Restored."
	s := spy.FreshService(r.Code.Server, logLimit)
	s.Restore(leader.Offers[len(leader.Offers)-1])
	s.PanicRule = "The server has just restored its state. " + rule
	s.Apply(1, 1, appendA)
	if value := s.Value("x"); value != "a" {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server that started from a snapshot did not skip a retry",
			Had:      `restored a state in which C1 had appended "a" to x`,
			Got:      "Applied with a retry of that Append",
			Expected: `the value "a" for key x, as on all other servers`,
			Found:    fmt.Sprintf("the value %q", value),
			Rule:     rule,
		})
	}
}
