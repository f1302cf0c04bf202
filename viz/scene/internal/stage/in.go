package stage

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/hidden"
	"raftarium/viz/scene/internal/thing"
)

// In holds the stage's inputs, other than the view and canvas. The caller fills it in for each frame.
type In struct {
	// Hidden holds the parts that a lesson has not introduced yet, such as terms or roles.
	Hidden hidden.Parts
	// Subject identifies the server and operation that the caption is about, which get a ring or outline.
	Subject thing.Subject
	// Focus lists the details that a lesson highlights or omits.
	Focus focus.Focus
	// Glide animates servers and clients to new positions. If it's nil, they jump.
	Glide *Glide
	// Cue is the button for a lesson's next action.
	Cue Cue
	// HoverID is the ID of the node under the pointer, for highlighting buttons.
	HoverID string
	// HighlightedID is the ID of the button that the caption suggests, or "".
	HighlightedID string
	// Hint is optional text for the footer.
	Hint string
	// Key is the key whose value the servers show while the logs are hidden. If it is "", the stage chooses one.
	Key string
	// Fade is how long a lost message stays visible, in virtual time. It defaults to 300 ms.
	Fade time.Duration
	// ButtonRoom is the height to leave free below each server, for its buttons. See [Geometry.ButtonArea].
	ButtonRoom float32
	// Places, if not empty, maps each server to its slot on a figure's ring. See pinsServers.
	Places map[raft.ID]int
	// TagsLeases tags a leader while it holds a lease.
	TagsLeases bool
	// TagsClocks tags servers whose clocks drift, because leases depend on clocks.
	TagsClocks bool
	// NumbersRequests labels client requests with their sequence numbers.
	NumbersRequests bool

	Labels  bool // show each message's contents beside it
	Playing bool // time is passing, so a label that has no room is omitted rather than moved
	Live    bool // the user can act on the run, so show Restart buttons and the drag hint
	Lesson  bool // a scenario's notes guide the user, so omit the drag hint
	Asking  bool // a question is open, so omit remarks that would give away the answer
	InTurns bool // a turn-based task, which omits violations and pins the servers
}

// isSimplified reports whether a lesson hides roles, terms or logs, in which case servers and messages use simpler
// wording than in free play.
func (in *In) isSimplified() bool { return in.Hidden.Roles() || in.Hidden.Terms() || in.Hidden.Logs() }

// isFigure reports whether the stage is a figure in the book or manual.
func (in *In) isFigure() bool { return len(in.Places) > 0 }

// isCloseUp reports whether a lesson hides the logs or the tools (the free-play controls). The stage uses the extra
// space for larger servers and text, and keeps the clients near the servers, so that a beginner can see a request and
// its server at a glance.
func (in *In) isCloseUp() bool { return in.Hidden.Logs() || in.Hidden.Tools() }

// fixedSlots returns the 0-based ring slots chosen by a figure or lesson. Without them, servers appear in ID order.
func (in *In) fixedSlots() map[raft.ID]int {
	if in.isFigure() {
		return in.Places
	}
	return in.Focus.Places
}

// pinsServers reports whether servers stay put during a partition, which is then shown with enclosures instead of
// islands. That lets readers compare the images in a series, and keeps a button under the pointer.
func (in *In) pinsServers() bool { return len(in.fixedSlots()) > 0 || in.InTurns || in.ButtonRoom > 0 }

// disclosure returns how much the stage says about majorities.
func (in *In) disclosure() disclosure {
	switch {
	case in.Asking || in.Focus.Evidence:
		return hiddenForQuestion
	case in.Hidden.Roles():
		return hiddenForBeginner
	}
	return disclosed
}

// showsMessage reports whether m is visible. Until a lesson introduces roles, it shows only client requests, their
// replies, and AppendEntries that carry entries.
func (in *In) showsMessage(m *cluster.MessageView) bool {
	if !in.Hidden.Roles() {
		return true
	}
	switch payload := m.Payload.(type) {
	case *kv.Request, *kv.Reply:
		return true
	case *raft.AppendEntries:
		return len(payload.Entries) > 0
	}
	return false
}

// isMentionedHeartbeat reports whether m is a heartbeat and the lesson's current note is about heartbeats.
func (in *In) isMentionedHeartbeat(m *cluster.MessageView) bool {
	return in.Focus.Heartbeats && isHeartbeat(m)
}

// showsRoundTrips reports whether heartbeat replies are drawn like other replies. They are while a lesson is about
// heartbeats, unless it's for beginners, who only need the heartbeats themselves.
func (in *In) showsRoundTrips() bool { return in.Focus.Heartbeats && !in.isSimplified() }

// stressesDecisions reports whether messages that depose a leader or carry a decision stand out. A case treats all
// messages alike, so that the drawing is no clue, and a figure marks its own.
func (in *In) stressesDecisions() bool { return in.Lesson && !in.isFigure() && !in.Focus.Evidence }

// detailsMessages reports whether labels may include a message's term, index or round, which notes often rely on.
// Figures and turn-based tasks describe their messages in their own way, except for a case's figures.
func (in *In) detailsMessages() bool {
	hasNotes := (in.Lesson && !in.isFigure()) || in.Focus.Evidence
	return hasNotes && in.Labels && !in.isSimplified() && !in.InTurns
}
