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

// A user who forces a timeout expects an election. With leader stickiness (§6), nothing seems to happen, because
// servers that have recently heard from a leader ignore vote requests. This tip explains that, and offers to repeat the
// timeout with only the rules of Figure 2.

// ignoredTimeoutTip returns a tip if so many voters would ignore a vote request that the remaining live ones can't form
// a majority. Otherwise it returns the zero Tip.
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

	// asking is empty if the action doesn't name its servers by ID.
	if len(asking) == 0 || sticky == 0 || willing >= raft.Quorum(len(voters)) {
		return Tip{}
	}

	var t Tip
	t.Verdict = ignoredBy(a) + "."
	t.Reason = "A server ignores vote requests while it believes that a leader is alive. This rule, leader stickiness (§6), is not in Figure 2."

	// Find the switchable rules beyond Figure 2 that are still on.
	on := rule.Except(rule.BeyondFigure2(in.Rules), in.View.Without)
	if len(on) > 0 {
		t.Next = widget.Item{Label: "Try it with " + rule.Basic, Intent: TimeOutWithout{Rules: on, Timeout: a}}
	}
	return t
}

func ignoredBy(a script.Timeout) string {
	return "Other servers ignore " + names.Servers(a.Servers.IDs)
}
