package stage

import (
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
	"raftarium/viz/scene/internal/canvas"
)

// A message travels along a path (path.go) from its sender to its receiver, in step with virtual time. Several types
// share the work:
//   - flightPainter draws a message in flight, as a line of tokens (tokens.go) or a glyph (glyph.go).
//   - crowds selects the messages to draw where too many share a link.
//   - lossPainter draws a lost message's cross. messagePen holds the strokes that both painters use.
//   - messageFormatter chooses a label's text, and labelPainter places it.
//   - messageNodes makes messages clickable.

// With more than maxWithLabels messages in flight, only emphasized ones, such as the selection, are labelled. With more
// than maxWithLetters, letters and trails are dropped too.
const (
	maxWithLabels  = 30
	maxWithLetters = 90
)

// traffic collects what the message painters pass on to later layers.
type traffic struct {
	places []messagePlace // the messages drawn so far, which later get their nodes
	labels []label        // their labels, waiting to be placed
}

// messagePlace records where a message was drawn.
type messagePlace struct {
	message         *cluster.MessageView
	point           draw.Point
	dir             draw.Point // direction of travel, as a unit vector
	toNearestServer float32    // the distance to the nearest server's centre
	head, tail      float32    // the distances of its first and last token along the path
	hasLetters      bool       // its tokens have letters
}

// drawTraffic draws lost messages, then messages in flight, then lettered tokens on top. It refills mem.traffic.
func drawTraffic(pen messagePen, formatter messageFormatter, subject subjectOperation, mem *Memory) {
	out := &mem.traffic
	*out = traffic{places: out.places[:0], labels: out.labels[:0]}

	drawArrivals(&pen)
	losses := lossPainter{messagePen: pen, formatter: formatter, out: out}
	losses.draw()

	tokens := tokenPainter{Canvas: pen.Canvas, geo: pen.geo, subject: subject, carried: pen.carried, lettered: mem.tokens[:0]}
	flights := flightPainter{messagePen: pen, formatter: formatter, tokens: &tokens, crowds: &mem.crowds, out: out}
	flights.draw()
	tokens.drawLettered()
	mem.tokens = tokens.lettered
}

// leadsBroadcast reports whether m, a request for a vote, carries the label that it shares with its candidate's other
// requests. The one to the farthest voter does, because its path has the most room. A voter on the candidate's own side
// beats the others, whose requests stop at the partition line.
func leadsBroadcast(v *cluster.View, g *Geometry, m *cluster.MessageView) bool {
	sender := g.servers.find(m.From.Server)
	if sender == nil {
		return false
	}

	farthest := raft.None
	var longest float32
	for i := range g.servers {
		s := &g.servers[i]
		receives := facts.HasVote(&v.Servers[i]) && (s.side == sender.side || sender.isAlone())
		if distance := draw.Distance(sender.home, s.home); receives && distance > longest+1 { // +1 settles ties
			farthest, longest = s.id, distance
		}
	}
	return m.To.Server == farthest
}

func asksForVote(m *cluster.MessageView) bool {
	switch m.Payload.(type) {
	case *raft.RequestVote, *raft.PreVote:
		return true
	}
	return false
}

func isHeartbeat(m *cluster.MessageView) bool {
	payload, ok := m.Payload.(*raft.AppendEntries)
	return ok && len(payload.Entries) == 0
}

// isRoutine reports whether a message is a heartbeat, or a successful AppendEntries reply that tells the leader nothing
// new.
func isRoutine(v *cluster.View, m *cluster.MessageView) bool {
	switch payload := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(payload.Entries) == 0
	case *raft.AppendEntriesReply:
		leader := v.Server(m.To.Server)
		if leader != nil && payload.Success && payload.Term == leader.Raft.Term {
			raisesMatchIndex := func(p raft.PeerStatus) bool { return p.ID == m.From.Server && p.Match < payload.Index }
			return !slices.ContainsFunc(leader.Raft.Peers, raisesMatchIndex)
		}
	}
	return false
}

// isStale reports whether m is from an earlier term than its receiver's.
func isStale(v *cluster.View, m *cluster.MessageView) bool {
	payload, ok := m.Payload.(raft.Message)
	to := v.Server(m.To.Server)
	return ok && to != nil && payload.MessageTerm() < to.Raft.Term
}

// deposesLeader reports whether m is on its way to a leader, and will tell it of a later term.
func deposesLeader(v *cluster.View, m *cluster.MessageView) bool {
	switch payload := m.Payload.(type) {
	case *raft.PreVote, *raft.PreVoteReply: // they are about a term that hasn't begun
		return false
	case raft.Message:
		to := v.Server(m.To.Server)
		ignoresIt := asksForVote(m) && !rule.IsOff(v, rulename.LeaderStickiness)
		return to.Leads() && payload.MessageTerm() > to.Raft.Term && !ignoresIt && !v.IsCut(m.From, m.To)
	}
	return false
}

// endsLeadership reports whether m deposes a leader, or is a leader's request that will be refused for its old term.
func endsLeadership(v *cluster.View, m *cluster.MessageView) bool {
	_, isRequest := m.Payload.(*raft.AppendEntries)
	arrives := facts.IsUp(v.Server(m.To.Server)) && !v.IsCut(m.From, m.To)
	isFromOldLeader := isRequest && isStale(v, m) && v.Server(m.From.Server).Leads()
	return (isFromOldLeader && arrives) || deposesLeader(v, m)
}

// carriesDecision reports whether m is on its way with a voter's answer to a candidate, or with a follower's refusal.
func carriesDecision(v *cluster.View, m *cluster.MessageView) bool {
	to := v.Server(m.To.Server)
	if !facts.IsUp(to) || v.IsCut(m.From, m.To) {
		return false
	}
	switch payload := m.Payload.(type) {
	case *raft.RequestVoteReply, *raft.PreVoteReply:
		return isCampaigning(to)
	case *raft.AppendEntriesReply:
		return !payload.Success
	}
	return false
}

// roundOf returns the round of a heartbeat or an AppendEntries reply, or else 0.
func roundOf(m *cluster.MessageView) uint64 {
	if reply, ok := m.Payload.(*raft.AppendEntriesReply); ok {
		return reply.Round
	}
	if isHeartbeat(m) {
		return m.Payload.(*raft.AppendEntries).Round
	}
	return 0
}

// messageColor returns the colour of a message's term.
func messageColor(cv *canvas.Canvas, m *cluster.MessageView) draw.Color {
	if p, ok := m.Payload.(raft.Message); ok {
		return cv.StrokeColor(cv.Theme.Term(p.MessageTerm()))
	}
	return cv.Theme.Text // client messages have no term
}

// operationBuffer is a reusable buffer for one message's operations.
type operationBuffer []facts.OpID

// fill returns the operations that a message carries. They are valid until the next call.
func (b *operationBuffer) fill(entries *facts.Entries, m *cluster.MessageView) []facts.OpID {
	*b = entries.AppendCarried((*b)[:0], m)
	return *b
}

// obstacles lists rectangles to keep clear of.
type obstacles []draw.Rect

func (list obstacles) overlap(r draw.Rect) bool {
	return slices.ContainsFunc(list, func(taken draw.Rect) bool { return draw.Overlap(r, taken) })
}
