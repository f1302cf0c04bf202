package tips

import (
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/disruption"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
)

// Watch follows a run without the extensions, and returns a problem that they solve, unless the user
// has had an offer for its kind. Call it after each action, and whenever time has passed.
func (p *Panel) Watch(v *cluster.View, w World) (problem disruption.Problem, found bool) {
	if !rule.IsOff(v, rule.PreVote) || !rule.IsOff(v, rule.Stickiness) || !rule.IsOff(v, rule.CheckQuorum) {
		p.Jumped()
		return problem, false
	}
	problem, found = p.watcher.Look(v, w)
	return problem, found && !p.offered[problem.Kind]
}

// Jumped makes [Panel.Watch] forget the events before a jump of the playhead.
func (p *Panel) Jumped() { p.watcher = disruption.Watcher{} }

// Offer opens the tip that offers the extensions against a problem, unless the place is taken.
func (p *Panel) Offer(in In, problem disruption.Problem) {
	if in.Hidden || p.Now(in).Title != "" || p.yields(in) {
		return
	}
	p.offered[problem.Kind] = true
	p.open = openTip{since: in.View.Events, write: func(in In) Tip { return in.offerTip(problem) }}
}

// FollowReplay opens the tip of the replay of a problem, which begins after an event.
func (p *Panel) FollowReplay(since netsim.EventID, problem disruption.Problem) {
	p.open = openTip{since: since, write: func(in In) Tip { return in.replayTip(problem) }}
}

// offerTip gives the reason for a problem, and offers the replay.
func (in In) offerTip(p disruption.Problem) Tip {
	leader, server := names.Server(p.Leader), names.Server(p.Server)
	deposed := fmt.Sprintf(" %s then saw a higher term and stepped down, although it had a majority.", leader)
	const ignoring = "With the extensions pre-vote and leader stickiness, a server asks first, and those that hear a leader ignore it."
	const asking = " With the extensions, a server asks first, and those that hear a leader ignore it."
	t := Tip{Tone: widget.Wrong, Next: widget.Item{Label: "Replay with the extensions", Intent: ReplayWithExtensions{p}}}
	switch p.Kind {
	case disruption.Returning:
		t.Title = "A returning server deposed " + leader
		t.Text = fmt.Sprintf("While it was cut off from %s, %s timed out and raised its term.", leader, server) + deposed
		t.more = "With the extension pre-vote, a server raises its term only if a majority would vote for it."
		t.brief = fmt.Sprintf("%s was cut off and raised its term. ", server) + t.more
	case disruption.Removed:
		t.Title = "A removed server deposed " + leader
		t.Text = server + " got no heartbeats, so it timed out and raised its term." + deposed
		t.more = ignoring
		t.brief = server + " got no heartbeats and raised its term." + asking
	case disruption.CutLink:
		t.Title = "A cut link deposed " + leader
		t.Text = fmt.Sprintf("%s could not hear %s, so it timed out and raised its term.", server, leader) + deposed
		t.more = ignoring
		t.brief = fmt.Sprintf("%s could not hear %s and raised its term.", server, leader) + asking
	case disruption.DeafLeader:
		if l := disruption.Blocker(in.View); l == nil || l.ID != p.Leader {
			return Tip{}
		}
		t.Title = leader + " blocks the cluster"
		t.Text = leader + " gets replies from no majority, so it cannot commit. But its heartbeats still arrive, so the others elect no new leader."
		t.more = "With the extension check-quorum, a leader steps down if it hears from no majority."
		t.brief = leader + " cannot commit, but its heartbeats prevent an election. " + t.more
	}
	return t
}

// replayTip follows the replay of a problem. It states a result only after the run has shown it.
func (in In) replayTip(p disruption.Problem) Tip {
	leader, server := names.Server(p.Leader), names.Server(p.Server)
	if !p.Solved(in.View) {
		const longestWait = 4 // election timeouts; after them, the sentence tells what else happens
		if in.View.Now > p.At.Add(longestWait*in.View.Timing.ElectionMax) {
			return Tip{}
		}
		return Tip{Title: "With the extensions", Text: "The same faults again, with pre-vote, leader stickiness and check-quorum. Watch " + leader + "."}
	}
	t := Tip{
		Title: fmt.Sprintf("%s still leads term %d", leader, p.Term), Tone: widget.Right,
		more: "The three extensions stay on. Rules, under More, switches them off again.",
		Next: widget.Item{Label: "Compare the two futures", Intent: CompareFutures{}},
	}
	switch p.Kind {
	case disruption.Returning:
		t.Text = server + " got no majority in its pre-vote, so it did not raise its term. Its return changed nothing."
	case disruption.DeafLeader:
		t.Title = fmt.Sprintf("%s leads term %d", names.Server(in.View.Leader().ID), in.View.Leader().Raft.Term)
		t.Text = leader + " heard from no majority and stepped down (check-quorum). Its heartbeats ended, so the others could elect a leader."
	default:
		t.Text = fmt.Sprintf("%s got no majority in its pre-vote, because servers that hear %s ignore it (leader stickiness). No term has changed.", server, leader)
	}
	return t
}
