package exam

// The check in this file has no points. It shows a damage with single events, for which a run needs many.

import (
	"fmt"

	"raftarium/kv"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func restoresTable(r *lab.T) {
	const logLimit = 100
	appendA := kv.Op{Kind: kv.Append, Key: "x", Value: "a"}
	leader := spy.FreshService(r.Code.Server, logLimit)
	leader.Apply(1, 1, appendA)
	for seq := range uint64(40) {
		leader.Apply(2, seq+1, kv.Op{Kind: kv.Put, Key: "y", Value: "b"})
	}
	if len(leader.Offers) == 0 {
		return // exercise 6 reports this
	}

	const rule = "The session table is a part of the state, so a snapshot must have it. encoding/json sees only fields whose names begin with a capital letter."
	s := spy.FreshService(r.Code.Server, logLimit)
	s.Restore(leader.Offers[len(leader.Offers)-1])
	s.PanicRule = "The server has just restored its state. " + rule
	s.Apply(1, 1, appendA)
	if value := s.Value("x"); value != "a" {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server that started from a snapshot did not skip a retry",
			Had:      `restored a state in which C1 has appended "a" to x`,
			Got:      "Applied with a retry of that Append",
			Expected: `the value "a" at x, as on all other servers`,
			Found:    fmt.Sprintf("the value %q", value),
			Rule:     rule,
		})
	}
}
