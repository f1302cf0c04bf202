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

// In has the inputs of the stage, apart from the view and the canvas. The caller sets them anew for each frame.
type In struct {
	// Hidden has the parts that a lesson has not introduced yet, such as terms or roles.
	Hidden hidden.Parts
	// Subject has the server and the operation that the caption is about. They get a ring or a frame.
	Subject thing.Subject
	// Focus has the details that a lesson points out, and those that it leaves out.
	Focus focus.Focus
	// Glide moves servers and clients to new places. If it is nil, they are at their places at once.
	Glide *Glide
	// Cue is the button for the next action of a lesson.
	Cue Cue
	// HoverID is the ID of the node under the pointer. It highlights a button.
	HoverID string
	// HighlightedID is the ID of the button that the caption proposes, or "".
	HighlightedID string
	// Hint is a line at the foot of the stage, or "".
	Hint string
	// Key is the key whose value the servers show while the logs are hidden. If it is "", the stage chooses one.
	Key string
	// Fade is the virtual time for which a lost message stays visible; 0 is 300 ms.
	Fade time.Duration
	// ButtonRoom is the height that stays free below each server: see [Geometry.ButtonArea].
	ButtonRoom float32
	// Places, if not empty, has the slot of each server on the ring of a figure: see keepsPlaces.
	Places map[raft.ID]int

	Labels  bool // writes the contents of messages beside them
	Live    bool // the user can act on the run, so the stage has the button Restart and the hint about dragging
	Asking  bool // the user has a question to answer, so the stage omits the remarks that would answer it
	InTurns bool // the user solves a task move by move; the stage omits violations, and keeps the servers in place
}

// isSimplified reports whether a lesson hides the roles, the terms or the logs. Servers and messages then have
// simpler texts than in free play.
func (in *In) isSimplified() bool { return in.Hidden.Roles() || in.Hidden.Terms() || in.Hidden.Logs() }

// isFigure reports whether the stage is a figure of the book or the manual.
func (in *In) isFigure() bool { return len(in.Places) > 0 }

// isCloseUp reports whether the stage is a close-up. While a lesson hides the logs or the tools (the controls of free
// play), the cluster has more room. It then has larger servers and texts, and keeps the clients near the servers, so
// that a beginner sees a request and its server at a glance.
func (in *In) isCloseUp() bool { return in.Hidden.Logs() || in.Hidden.Tools() }

// fixedSlots returns the slots on the ring that a figure or a lesson has chosen, counted from 0. Without them, servers
// stand in the order of their IDs.
func (in *In) fixedSlots() map[raft.ID]int {
	if in.isFigure() {
		return in.Places
	}
	return in.Focus.Places
}

// keepsPlaces reports whether a partition moves no server. A reader can then compare the pictures of a series, and a
// button stays under the pointer. Such a partition has enclosures in place of islands.
func (in *In) keepsPlaces() bool { return len(in.fixedSlots()) > 0 || in.InTurns || in.ButtonRoom > 0 }

// disclosure returns how much the stage says about majorities.
func (in *In) disclosure() disclosure {
	switch {
	case in.Asking:
		return hiddenForQuestion
	case in.Hidden.Roles():
		return hiddenForBeginner
	}
	return disclosed
}

// showsMessage reports whether a message is visible. Before a lesson has introduced the roles, only the requests of
// clients, their replies and AppendEntries with entries are.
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

// isMentionedHeartbeat reports whether a message is a heartbeat, and the present note of a lesson is about
// heartbeats.
func (in *In) isMentionedHeartbeat(m *cluster.MessageView) bool {
	return in.Focus.Heartbeats && isHeartbeat(m)
}

// showsRoundTrips reports whether the replies to heartbeats look like other replies. They do while a lesson is
// about heartbeats, unless it is for beginners, who need only the heartbeats themselves.
func (in *In) showsRoundTrips() bool { return in.Focus.Heartbeats && !in.isSimplified() }
