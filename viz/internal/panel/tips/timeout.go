package tips

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
)

// A user who forces a timeout expects an election. With leader stickiness (§6), nothing seems to happen,
// because servers that have recently heard from a leader ignore vote requests. The tip of this file gives
// that reason, and offers to repeat the timeout with only the rules of Figure 2.

// ignoredTimeoutTip explains a timeout if so many voters ignore vote requests that the other running ones
// are no majority. Otherwise it returns the zero Tip.
func (in In) ignoredTimeoutTip(a script.Timeout) Tip {
	voters := in.View.Config.Voters
	asking := a.Servers.IDs // the servers that time out
	willing := 0            // running voters that would consider a vote request
	sticky := 0             // running voters that would ignore it
	for _, id := range voters {
		s := in.View.Server(id)
		if !facts.IsRunning(s) {
			continue
		}
		switch {
		case !s.Raft.Sticky || slices.Contains(asking, id):
			willing++
		case in.View.Leader() == nil && s.Sticky.Left <= in.View.Network.Latency.Max:
			willing++ // its stickiness may end before the request arrives
		default:
			sticky++
		}
	}

	// There is no tip if the action names no server by its ID, if no voter is sticky, or if the willing ones are a
	// majority.
	if len(asking) == 0 || sticky == 0 || willing >= raft.Quorum(len(voters)) {
		return Tip{}
	}

	var t Tip
	t.Verdict = ignoredBy(a) + "."
	t.Reason = "A server ignores vote requests while it believes that a leader is alive. This rule, leader stickiness (§6), is not in Figure 2."

	// These are the rules beyond Figure 2 that the code can switch off, and that are still on.
	on := rule.Switchable(in.Rules, rule.PreVote, rule.Stickiness, rule.CheckQuorum, rule.NoOp)
	on = slices.DeleteFunc(on, func(name string) bool { return rule.IsOff(in.View, name) })
	if len(on) > 0 {
		t.Next = widget.Item{Label: "Try it with " + rule.Basic, Intent: TimeOutWithout{Rules: on, Timeout: a}}
	}
	return t
}

func ignoredBy(a script.Timeout) string {
	return "Other servers ignore " + names.Servers(a.Servers.IDs)
}
