package stage

import (
	"math"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/scene/internal/viewtext"
)

// A label says what a message contains, such as "vote for me?". There is seldom room for all labels. So while the
// messages are drawn, each only asks for its label, in Memory.labels. When everything else has been drawn,
// drawLabels places them in the order of their priority, and leaves out those without room.
//
// An Append is a client's operation on the key-value service, not an AppendEntries. Its message shows the appended
// value as a letter in a small circle (messagePlace.hasLetters). A message is marked if a figure of the book or an
// open info card is about it.

// label is a text that needs a place beside a message.
type label struct {
	at, dir  draw.Point // the place of its message, and the direction of flight
	text     string
	color    draw.Color
	priority viewtext.Priority
	message  *cluster.MessageView
	placed   bool // it has found room, and has been drawn
}

// maxLabels is the maximum number of message labels. More would be illegible.
const maxLabels = 10

// labelsMessages reports whether messages have labels that the user has not asked for.
func (st *stage) labelsMessages() bool { return st.in.Labels && len(st.View.InFlight) <= maxWithLabels }

// wantsLabel reports whether a message should have a label although the user has not selected it.
func (st *stage) wantsLabel(g *Geometry, place *messagePlace) bool {
	behindServer := place.toNearestServer < g.Radius
	if !st.labelsMessages() || behindServer || st.needsNoLabel(place) {
		return false
	}
	// A message also has no label while it passes behind a card, a tag or a heading.
	return !st.overlapsStationary(plane.Square(place.point, 1))
}

// needsNoLabel reports whether a message needs no label. Either the letters of its Appends say enough, or clients
// start operations by themselves, and there are too many to read.
func (st *stage) needsNoLabel(place *messagePlace) bool {
	switch payload := place.message.Payload.(type) {
	case *kv.Reply:
		plainSuccess := place.hasLetters && payload.Status == kv.OK && !payload.Duplicate
		return plainSuccess || facts.UnderLoad(st.View)
	case *kv.Request, *raft.AppendEntries:
		return place.hasLetters || facts.UnderLoad(st.View)
	}
	return false
}

// addLabel asks for the label of a message in flight, if it has one. If the message is emphasized, for example
// because the user has selected it, its label comes first.
func (st *stage) addLabel(place *messagePlace, emphasized bool) {
	l := label{at: place.point, dir: place.dir, color: st.Theme.Text, message: place.message}
	l.text, l.priority = st.shownLabel(place.message)
	if st.IsMarked(thing.OfMessage(place.message.ID)) {
		l.text = st.markedLabel(place.message, l.text)
	}
	if l.text == "" {
		return
	}

	if emphasized {
		l.priority = viewtext.Urgent
	}
	if !place.hasLetters {
		l.text = st.withOperation(place.message, l.text)
	}
	st.mem.labels = append(st.mem.labels, l)
}

// markedLabel returns the label of a message that a figure marks. usual is the label that it would otherwise have.
// A heartbeat is called "heartbeat". If the term of a heartbeat or of an AppendEntries reply differs from the
// receiver's, the label adds it, because the receiver will react to that term.
func (st *stage) markedLabel(m *cluster.MessageView, usual string) string {
	_, isReply := m.Payload.(*raft.AppendEntriesReply)
	if isHeartbeat(m) {
		usual = "heartbeat"
	} else if !isReply {
		return usual
	}

	term := m.Payload.(raft.Message).MessageTerm()
	if to := st.View.Server(m.To.Server); to == nil || to.Raft.Term == term {
		return usual
	}
	return st.Texts.Begin().Str(usual).Str(", term ").Num(uint64(term)).End()
}

// shownLabel returns the label of a message, or "". It is that of viewtext.MessageLabel, or a simpler one if a lesson
// hides terms, roles or logs.
func (st *stage) shownLabel(m *cluster.MessageView) (text string, priority viewtext.Priority) {
	text, priority = viewtext.MessageLabel(&st.Texts, &st.Entries, st.View, m.Payload)
	switch payload := m.Payload.(type) {
	case *raft.RequestVote:
		if st.in.Hidden.Terms() {
			text = "vote for me?"
		}
	case *raft.PreVote:
		if st.in.Hidden.Terms() {
			text = "pre-vote?"
		}
	case *raft.AppendEntries:
		// The usual label stays, unless a lesson hides something or this is a heartbeat that the lesson talks about.
		if !st.in.isSimplified() && !st.isMentionedHeartbeat(m) {
			break
		}
		e := st.firstOperation(payload)
		switch {
		case e != nil:
			text = st.Texts.Begin().Str("copy of ").Str(st.Entries.Text(e)).End()
		case len(payload.Entries) == 0:
			text, priority = "heartbeat", viewtext.Minor
		case st.in.Hidden.Logs(): // the entries are Raft's own, such as a no-op, and the user has not seen a log yet
			text = ""
		}
	case *raft.AppendEntriesReply:
		// A successful reply usually has no label. In such a lesson it gets one, unless it tells the leader nothing
		// new.
		if st.in.isSimplified() && payload.Success && !st.isRoutine(m) {
			text, priority = "stored", viewtext.Notable
		}
	}
	return text, priority
}

// firstOperation returns the first entry of a request that has a client's operation, or nil.
func (st *stage) firstOperation(payload *raft.AppendEntries) *raft.Entry {
	for i := range payload.Entries {
		if e := &payload.Entries[i]; st.Entries.Decode(e).ID.Client != 0 {
			return e
		}
	}
	return nil
}

// withOperation adds the operation to the label of a reply to a client: "x+=A: ok". It returns the label unchanged for
// any other message, and for a late reply whose client has gone on to another operation.
func (st *stage) withOperation(m *cluster.MessageView, label string) string {
	if r, ok := m.Payload.(*kv.Reply); ok && st.View.Client(r.Client) != nil {
		if id, op := facts.OperationOf(st.View.Client(r.Client)); op != nil && id.Seq == r.Seq {
			return st.Texts.Begin().ShortOp(op).Str(": ").Str(label).End()
		}
	}
	return label
}

// drawLabels draws labels beside their messages, in order of priority. A label that would cover
// something or touch a line is omitted. On a phone, the equal messages of one sender share a label.
func (st *stage) drawLabels(g *Geometry) {
	placed := 0
	// Urgent has the lowest number, and Minor the highest.
	for priority := viewtext.Urgent; priority <= viewtext.Minor; priority++ {
		for i := range st.mem.labels {
			l := &st.mem.labels[i]
			if l.priority != priority {
				continue
			}
			repeats := func(o label) bool { return o.placed && o.message.From == l.message.From && o.text == l.text }
			if st.Narrow && slices.ContainsFunc(st.mem.labels, repeats) {
				continue
			}

			l.placed = st.drawLabel(g, l)
			if l.placed {
				placed++
			}
			if placed == maxLabels {
				return
			}
		}
	}
}

// drawLabel draws a label at the first free place. It tries the sides of the path first: the right side, which
// has the message's own lane, and then the left. Then it tries above and below, and the corners.
func (st *stage) drawLabel(g *Geometry, l *label) bool {
	const slanted = 0.3 // in a direction with a smaller horizontal part than this, the text is centred
	size := max(st.discFontSize(g.Radius)*0.9, canvas.Small)
	w := st.Width(l.text, draw.Sans, size)
	// beside and above are the distances from the middle of the message to the anchor of its label. A centred label
	// uses above, also when it is below the message.
	beside := max(11*st.messageScale(g), st.tokenRadius(g)+4)
	above := beside + st.Pt(size*0.5)

	directions := [...]draw.Point{
		{X: -l.dir.Y, Y: l.dir.X},                     // right of the path
		{X: l.dir.Y, Y: -l.dir.X},                     // left of the path
		{Y: -1},                                       // above
		{Y: 1},                                        // below
		{X: -slanted, Y: -1.7}, {X: slanted, Y: -1.7}, // the upper corners
		{X: -slanted, Y: 1.7}, {X: slanted, Y: 1.7}, // the lower corners
	}
	for _, direction := range directions {
		at := draw.Point{X: l.at.X + direction.X*beside, Y: l.at.Y + direction.Y*beside}
		align := draw.Left
		switch {
		case math.Abs(float64(direction.X)) < slanted:
			align = draw.Center
			at.Y = l.at.Y + float32(math.Copysign(float64(above), float64(direction.Y)))
		case direction.X < 0:
			align = draw.Right
		}

		r := st.TextRect(at, w, size, align)
		withGaps := draw.Rect{X: r.X - 5, Y: r.Y - 1, W: r.W + 10, H: r.H + 2} // two adjacent labels would read as one
		free := plane.Inside(r, g.Area.Inset(3)) && !g.coversServer(r, raft.None) && st.IsFree(withGaps)
		if free && !st.struckThrough(r) {
			st.Text(at, l.text, draw.Sans, size, align, l.color)
			st.Reserve(r)
			st.AddPart(thing.OfMessage(l.message.ID), r)
			return true
		}
	}
	return false
}
