// Package tips is the panel that explains the effect of the user's action, and offers a next step. Its
// card takes the place of the sentence.
//
// Tips follow a lost reply (retry.go), a timeout that other servers ignore (timeout.go), and the
// problems that the extensions solve (extensions.go).
package tips

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/disruption"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// ID is the ID of the card of a tip.
const ID = "tip"

// World is the run at the playhead: see [cluster.World].
type World interface {
	disruption.Narrated
	LosesReply() bool
	LostReply() cluster.LostReply
}

// In has all that the panel may read.
type In struct {
	View  *cluster.View
	World World
	Rules []raft.Rule // those that the code can switch off
	// Hidden means that a lesson, a presentation or a bug report needs the place of the card.
	Hidden      bool
	Playing     bool
	ShowsValues bool // the tab with the values and the session tables is open
	Futures     int
	Fire        string      // the label of the button Fire
	Lesson      widget.Item // opens the due lesson; the zero value if there is none
}

// Tip is the content of the card. The zero value means that there is none.
type Tip struct {
	Title, Text string
	Tone        widget.Tone
	Next        widget.Item // the highlighted button; it may be empty

	more      string      // a remark for wide screens
	brief     string      // replaces Text and more on a phone, unless it is ""
	other     widget.Item // a link
	lesson    widget.Item // the way to the course, at the end of a story
	shortNext string      // the label of Next where the lesson needs its room
}

// Panel has the tips of one run. The zero value is ready for use.
type Panel struct {
	open    openTip
	watcher disruption.Watcher
	offered [disruption.DeafLeader + 1]bool // by the kind of problem
}

// openTip records the event that has a tip.
type openTip struct {
	since netsim.EventID // the event; 0 if there is no tip
	// write returns the tip at the playhead. It is nil for a lost reply, whose tip holds in all futures.
	write func(In) Tip
	// hiddenIn is the phase of a lost reply in which a later action has left the place to the sentence.
	hiddenIn lossPhase
}

// IsOpen reports whether an event has a tip. [Panel.Now] may still hide it.
func (p *Panel) IsOpen() bool { return p.open.since != 0 }

// Close closes the tip.
func (p *Panel) Close() { p.open = openTip{} }

// LeaveFuture closes the tip if it describes only the present future.
func (p *Panel) LeaveFuture() {
	if p.open.write != nil {
		p.Close()
	}
}

// FollowAction opens or closes the tip after an action. The tip of a lost reply survives further
// actions until the fate of the retry is known, but they hide it until its next phase. If tips are
// hidden, the result is a line that replaces the new tip, or "".
func (p *Panel) FollowAction(in In, a script.Action) (line string) {
	phase := in.lossPhase()
	pending := phase != noLossPending
	hasNoSequel := phase == retryAwaited && in.World.LostReply().Op.Kind == kv.Get
	if !pending || hasNoSequel || p.open.write != nil {
		p.Close()
	}
	if p.IsOpen() {
		p.open.hiddenIn = phase
	}
	switch a := a.(type) {
	case script.LoseReply:
		p.FollowLostReply(in.View.Events)
	case script.Drop:
		if msg := in.View.Message(a.Message); msg != nil && pending {
			if _, reply := msg.Payload.(*kv.Reply); reply {
				p.FollowLostReply(in.View.Events)
			}
		}
	case script.Timeout:
		switch t := in.ignoredTip(a); {
		case t.Title == "":
		case in.Hidden:
			return t.Title + ": they have heard from a leader recently"
		default:
			p.open = openTip{since: in.View.Events, write: func(In) Tip { return t }}
		}
	}
	return ""
}

// Now returns the tip at the playhead.
func (p *Panel) Now(in In) Tip {
	switch {
	case !p.IsOpen() || in.View.Events < p.open.since || in.Hidden:
		return Tip{}
	case p.open.write != nil:
		return p.open.write(in)
	case p.yields(in):
		return Tip{}
	}
	return in.retryTip(p.open.since)
}

// Room is the room for the card.
type Room struct {
	Width  float32 // of the window, in points
	Narrow bool    // the window has the layout of a phone
}

// The widths of the window from which a tip with a lesson has its long labels, and also its link.
const (
	roomForLongLabels = 388
	roomForLink       = 1220
)

// Card returns the caption of a tip, and its buttons from the right.
func (t Tip) Card(c widget.Surface, room Room) (widget.Caption, []ui.Button) {
	caption := widget.Caption{Title: t.Title, Lead: t.Title, Tone: t.Tone, Text: strings.ReplaceAll(t.Text, "\n", " ")}
	if t.more != "" && !room.Narrow {
		caption.More = []string{t.more}
	}
	if t.brief != "" && room.Narrow {
		caption.Text = t.brief
	}
	if t.lesson.Intent != nil && room.Width < roomForLongLabels {
		t.Next.Label = t.shortNext
	} else {
		t.lesson.Label = "Go to " + strings.ToLower(t.lesson.Label)
	}
	buttons := []ui.Button{{ID: c.On("tip/close", Close{}), Label: "Close", Icon: draw.IconCross, IconOnly: true, Kind: ui.Quiet}}
	if t.Next.Intent != nil {
		buttons = append(buttons, ui.Button{ID: c.On("tip/next", t.Next.Intent), Label: t.Next.Label, Kind: ui.Primary})
	}
	linkHasRoom := !room.Narrow
	if t.lesson.Intent != nil {
		buttons = append(buttons, ui.Button{ID: c.On("tip/lesson", t.lesson.Intent), Label: t.lesson.Label})
		linkHasRoom = room.Width >= roomForLink
	}
	if t.other.Intent != nil && linkHasRoom {
		buttons = append(buttons, ui.Button{ID: c.On("tip/other", t.other.Intent), Label: t.other.Label, Kind: ui.Link})
	}
	return caption, buttons
}
