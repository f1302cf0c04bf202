package stage

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
)

// A message travels along a path from its sender to its receiver, in step with virtual time (path.go). These parts
// show it:
//
//   - flightPainter draws a message on its way, as a line of tokens (tokens.go) or as a glyph (glyph.go).
//   - lossPainter draws the cross of a lost message. The strokes that both need are in messagePen.
//   - messageWords chooses the text of a label, and labelPainter finds room for it.
//   - messageNodes makes a message clickable.

// Above maxWithLabels messages in flight, only a message that is emphasized has a label, for example a selected one.
// Above maxWithLetters, no message has letters or a trail.
const (
	maxWithLabels  = 30
	maxWithLetters = 90
)

// traffic is what the messages of a frame leave for the later layers.
type traffic struct {
	places []messagePlace // the messages drawn so far, which later get their nodes
	labels []label        // the labels that these have asked for
}

// messagePlace is the place of a message that has been drawn.
type messagePlace struct {
	message         *cluster.MessageView
	point           draw.Point
	dir             draw.Point // the direction of flight, with length 1
	toNearestServer float32    // the distance to the nearest server's middle
	head, tail      float32    // the distances of its first and last token along the path
	hasLetters      bool       // its tokens have letters
}

// drawTraffic draws the lost messages, the messages in flight, and above them all tokens with letters. It refills
// mem.traffic.
func drawTraffic(pen messagePen, words messageWords, subject subjectOperation, mem *Memory) {
	out := &mem.traffic
	*out = traffic{places: out.places[:0], labels: out.labels[:0]}

	losses := lossPainter{messagePen: pen, words: words, out: out}
	losses.draw()

	tokens := tokenPainter{Canvas: pen.Canvas, geo: pen.geo, subject: subject, carried: pen.carried, lettered: mem.tokens[:0]}
	flights := flightPainter{messagePen: pen, words: words, tokens: &tokens, out: out}
	flights.draw()
	tokens.drawLettered()
	mem.tokens = tokens.lettered
}

func isHeartbeat(m *cluster.MessageView) bool {
	payload, ok := m.Payload.(*raft.AppendEntries)
	return ok && len(payload.Entries) == 0
}

// isRoutine reports whether a message is a heartbeat, or a reply that tells the leader nothing new.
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

// messageColor returns the colour of a message's term.
func messageColor(cv *canvas.Canvas, m *cluster.MessageView) draw.Color {
	if p, ok := m.Payload.(raft.Message); ok {
		return cv.StrokeColor(cv.Theme.Term(p.MessageTerm()))
	}
	return cv.Theme.Text // requests of clients have no term
}

// operationBuffer has room for the operations of one message.
type operationBuffer []facts.OpID

// fill returns the operations that a message carries. They are valid until the next call.
func (b *operationBuffer) fill(entries *facts.Entries, m *cluster.MessageView) []facts.OpID {
	*b = entries.AppendCarried((*b)[:0], m)
	return *b
}

// obstacles are rectangles to which something gives way.
type obstacles []draw.Rect

func (list obstacles) overlap(r draw.Rect) bool {
	return slices.ContainsFunc(list, func(taken draw.Rect) bool { return plane.Overlap(r, taken) })
}
