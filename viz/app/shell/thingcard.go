package shell

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/player/playback"
	"raftarium/viz/scene"
)

// thingCard is the open card for the selected server, client, entry or message.
type thingCard struct {
	// node is the node that the card is anchored to. A server may have several nodes.
	node string
	// byPointer is true if a click or tap opened the card, in which case the stage keeps the keyboard focus.
	byPointer bool
	drawn     bool // set by the first layout pass, which also moves the focus

	entry         entrytext.Subject // for entry cards
	coveredAlerts captionAlerts     // for caption cards, what was underneath in the last layout
	countedBy     raft.ID           // see entrytext.In

	// A message's card stays open after the message arrives and leaves the view, so it keeps a copy, last updated at
	// seenAt.
	message cluster.MessageView
	seenAt  playback.Playhead
}

// hasFloatingCard reports whether t opens a floating card instead of a menu.
func hasFloatingCard(t scene.Thing) bool { return t.Kind == scene.Server || t.Kind == scene.Client }

// captionAlerts identifies the headline content that the user mustn't miss.
type captionAlerts struct {
	stop  int    // the lesson's current stop, or guide.NoStop
	alarm bool   // a violation has stopped the run
	toast string // the toast's visible text, or ""
}

// recordAlerts records the alerts under the card, and reports whether any are new since the last call.
func (c *thingCard) recordAlerts(now captionAlerts) (hidesNewAlert bool) {
	before := c.coveredAlerts
	c.coveredAlerts = now

	newAlarm := now.alarm && !before.alarm
	newToast := now.toast != "" && now.toast != before.toast
	return now.stop != before.stop || newAlarm || newToast
}

// markDrawn marks the card as drawn and reports whether this is the first time.
func (c *thingCard) markDrawn() (first bool) {
	first = !c.drawn
	c.drawn = true
	return first
}

// describeEntry returns an entry card's text, and remembers which leader counted the entry's replicas.
func (c *thingCard) describeEntry(in entrytext.In) entrytext.Text {
	in.CountedBy = c.countedBy
	text := entrytext.Describe(in, c.entry)
	if count := text.Comparison; count != nil {
		c.countedBy = count.Groups[0].Leader
	}
	return text
}

// followMessage returns the card's message as last seen. current is the message at the playhead, or nil if it's gone.
func (c *thingCard) followMessage(current *cluster.MessageView, now playback.Playhead) *cluster.MessageView {
	if current != nil {
		c.message = *current
		c.seenAt = now
	}
	return &c.message
}

// sawMessageBefore reports whether the card last saw its message in future f, before the given event.
func (c *thingCard) sawMessageBefore(f *travel.Future, event netsim.EventID) bool {
	return c.seenAt.Future == f && event > c.seenAt.At.Events
}
