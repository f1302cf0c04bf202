package turns

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/raft"
	"raftarium/viz/internal/plane"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// pause is the wait of a replay at the moment in which the puzzle's rule makes a difference.
//
// In a lecture.Moment, With is the run with the rule, which is real Raft, and Without is the run without it. Server is
// the deciding server: the one on which the rule acts.
type pause struct {
	*lecture.Moment
	withoutRule bool // the screen shows the run without the rule
}

func (p *pause) outcomes() *outcomes {
	return &outcomes{
		without: outcomeBox{id: "moment/without", label: "Without it", text: p.Without.Text, shown: p.withoutRule},
		with:    outcomeBox{id: "moment/with", label: "With it", text: p.With.Text, shown: !p.withoutRule},
	}
}

// drawCluster changes f so that it marks the deciding server and hides all messages, and draws it with drawScene.
func (p *pause) drawCluster(s widget.Surface, f *scene.Frame, drawScene func(*scene.Frame) *scene.Geometry) {
	withoutMessages := *f.View // other messages would distract from the decision
	withoutMessages.InFlight = nil
	withoutMessages.Lost = nil
	f.View = &withoutMessages
	scene.Mark(f, []scene.Thing{scene.ThingServer(p.Server)})
	g := drawScene(f)
	if g == nil {
		return
	}

	// Tell screen readers which server decides.
	if at, ok := g.ServerPos(p.Server); ok {
		s.Add(ui.Node{ID: "moment/server", Role: ui.RoleText, Label: words.Name(p.Server) + " decides", Rect: plane.Square(at, ringRadius(g))})
	}
}

// exchange returns the dialogue of the moment, or nil. It searches the run with the rule for the
// latest refusal by the deciding server, at most one message delay before the moment.
func (p *pause) exchange() *exchange {
	for _, n := range slices.Backward(p.With.Notes) {
		recent := p.At.Sub(n.At) < p.With.View.Network.MaxLatency
		if !recent {
			break
		}
		if n.Peer != p.Server { // in the note of a refusal, Server has asked and Peer has refused
			continue
		}
		switch n.Says {
		case cluster.SaysVoteRefused:
			return p.voteExchange(&n)
		case cluster.SaysAppendRefused:
			return p.appendExchange(&n)
		}
	}
	return nil
}

// voteExchange words a RequestVote that real Raft refuses. It returns nil if the views do not prove the reply.
func (p *pause) voteExchange(refusal *cluster.Note) *exchange {
	x := &exchange{asker: refusal.Server, decider: p.Server, question: fmt.Sprintf("Vote for me in term %d?", refusal.Term)}
	voter := p.With.View.Server(p.Server)
	switch {
	case p.withoutRule && p.Without.View.Server(p.Server).Raft.Vote == x.asker:
		x.answer = "Yes"
	// Without the rule, only a vote for the asker proves a reply. With the rule, a voter in another term, as after a
	// pre-vote, has no state that explains this refusal.
	case p.withoutRule || voter.Raft.Term != refusal.Term:
		return nil
	// Refusal has only the requests that the voter has refused because of its log (§5.4.1).
	case voter.Refusal.From == x.asker:
		x.answer = "No, your log is behind"
	case voter.Raft.Vote == voter.ID:
		x.answer = "No, I voted for myself"
	case voter.Raft.Vote != raft.None:
		x.answer = "No, I voted for " + words.Name(voter.Raft.Vote)
	default:
		x.answer = "No"
	}
	return x
}

// appendExchange is like voteExchange, for an AppendEntries that fails the consistency check (§5.3).
func (p *pause) appendExchange(refusal *cluster.Note) *exchange {
	refused := p.With.View.Server(p.Server).Refusal
	// The view keeps only the server's last refusal. That may be of another sender, or of a RequestVote, which has no
	// PrevIndex.
	if refused.From != refusal.Server || refused.PrevIndex == 0 {
		return nil
	}
	x := &exchange{asker: refusal.Server, decider: p.Server, question: fmt.Sprintf("Do you have my entry %d?", refused.PrevIndex), answer: "No"}
	if !p.withoutRule {
		return x
	}

	x.answer = "Yes"
	// The leader's match index shows whether the follower has really accepted the request.
	confirmed := func(peer raft.PeerStatus) bool { return peer.ID == p.Server && peer.Match >= refused.PrevIndex }
	if !slices.ContainsFunc(p.Without.View.Server(x.asker).Raft.Peers, confirmed) {
		return nil
	}
	return x
}
