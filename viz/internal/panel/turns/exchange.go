package turns

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// A replay of a won puzzle waits at the moment in which the missing rule makes a difference. Often the rule
// makes a server refuse a request there. The screen then shows that request and its reply as a short
// dialogue, such as "S2: Vote for me in term 3?" and "S1: No, your log is behind". In the run without the
// rule, the reply is "Yes". If the two runs do not prove the reply, there is no dialogue.
//
// In a lecture.Moment, With is the run with the rule, which is real Raft, and Without is the run without it. Server is
// the deciding server: the one on which the rule acts.

// exchange is a request that the deciding server refuses on real Raft, with its reply in the shown run.
type exchange struct {
	asker            raft.ID // None if the moment has no such request
	question, answer string
}

// exchange returns the dialogue of the moment, or the zero value. It searches the run with the rule for the
// latest refusal by the deciding server, at most one message delay before the moment.
func (in *In) exchange() exchange {
	if !in.AtMoment {
		return exchange{}
	}
	m := in.Moment
	for _, n := range slices.Backward(m.With.Notes) {
		recent := m.At.Sub(n.At) < m.With.View.Network.MaxLatency
		if !recent {
			break
		}
		if n.Peer != m.Server { // in the note of a refusal, Server has asked and Peer has refused
			continue
		}
		switch n.Says {
		case cluster.SaysVoteRefused:
			return voteExchange(m, &n, in.ShowsRunWithoutRule)
		case cluster.SaysAppendRefused:
			return appendExchange(m, &n, in.ShowsRunWithoutRule)
		}
	}
	return exchange{}
}

// voteExchange words a RequestVote that real Raft refuses. withoutRule selects the reply of the run without
// the rule. The result is zero if the views do not show that reply.
func voteExchange(m *lecture.Moment, refusal *cluster.Note, withoutRule bool) exchange {
	x := exchange{asker: refusal.Server, question: fmt.Sprintf("Vote for me in term %d?", refusal.Term)}
	voter := m.With.View.Server(m.Server)
	switch {
	case withoutRule && m.Without.View.Server(m.Server).Raft.Vote == x.asker:
		x.answer = "Yes"
	// Without the rule, only a vote for the asker proves a reply. With the rule, a voter in another term, as after a
	// pre-vote, has no state that explains this refusal.
	case withoutRule || voter.Raft.Term != refusal.Term:
		return exchange{}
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
func appendExchange(m *lecture.Moment, refusal *cluster.Note, withoutRule bool) exchange {
	refused := m.With.View.Server(m.Server).Refusal
	// The view keeps only the server's last refusal. That may be of another sender, or of a RequestVote, which has no
	// PrevIndex.
	if refused.From != refusal.Server || refused.PrevIndex == 0 {
		return exchange{}
	}
	x := exchange{asker: refusal.Server, question: fmt.Sprintf("Do you have my entry %d?", refused.PrevIndex), answer: "No"}
	if !withoutRule {
		return x
	}

	x.answer = "Yes"
	// The leader's match index shows whether the follower has really accepted the request.
	confirmed := func(p raft.PeerStatus) bool { return p.ID == m.Server && p.Match >= refused.PrevIndex }
	if !slices.ContainsFunc(m.Without.View.Server(x.asker).Raft.Peers, confirmed) {
		return exchange{}
	}
	return x
}

// drawExchange draws the exchange of the moment, if it has one, near an arrow between the two servers. A
// phone has no room there, so the exchange takes the area of the list of moves. drawExchange reports
// whether it has taken that area.
func (in *In) drawExchange(c widget.Surface, g *scene.Geometry, list draw.Rect) (inList bool) {
	// The font size, before the scale. c.Width and c.Text scale it themselves, and c.Size scales the other lengths.
	const size = 12.5
	x := in.exchange()
	if x.asker == raft.None || g == nil {
		return false
	}

	question := words.Name(x.asker) + ": " + x.question
	answer := words.Name(in.Moment.Server) + ": " + x.answer
	line := c.Size(17)
	box := draw.Point{X: max(c.Width(draw.Sans, size, question), c.Width(draw.SansBold, size, answer)) + c.Size(12), Y: 2*line + c.Size(4)}

	// A phone centres the box in the list. A wider screen puts it in a free place near the middle of the arrow.
	r := widget.MiddleRow(list, box.Y, (list.W-box.X)/2)
	ok := list.H >= box.Y
	if !in.Narrow {
		asker, _ := g.ServerPos(x.asker)
		decider, _ := g.ServerPos(in.Moment.Server)
		share := (ringRadius(g) + 4) / plane.Distance(decider, asker) // the arrow ends outside the rings
		draw.Arrow(c.List, plane.Mix(decider, asker, share), plane.Mix(asker, decider, share), 2, 10, c.Theme.Accent)
		r, ok = in.freePlace(c, g, box, plane.Mix(decider, asker, 0.5))
	}
	if !ok {
		return false
	}

	c.Add(ui.Node{ID: "moment/exchange", Role: ui.RoleText, Label: question, Value: answer, Rect: r})
	c.List.Box(r, 6, c.Theme.Panel, c.Theme.Accent, 1.5)
	at := draw.Point{X: r.X + c.Size(6), Y: r.Center().Y - line/2}
	c.Text(at, question, draw.Sans, size, draw.Left, 0, c.Theme.Text)
	at.Y += line
	c.Text(at, answer, draw.SansBold, size, draw.Left, 0, c.Theme.Text)
	return in.Narrow
}
