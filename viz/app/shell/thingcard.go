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

// thingCard is the open card of the selected server, client, entry or message.
type thingCard struct {
	// node is the node beside which the card stands. A server may have several.
	node string
	// byPointer reports that a click or a tap opened the card. The keys then stay with the stage.
	byPointer bool
	drawn     bool // a layout has drawn the card; the first one moves the focus

	entry       entrytext.Subject // of the card of an entry
	coveredNews captionNews       // the news that a card in the place of the caption covered in the last layout
	countedBy   raft.ID           // see entrytext.In

	// The card of a message stays open after its arrival, when the view no longer has it. So it keeps the message as
	// the view had it last, at the playhead seenAt.
	message cluster.MessageView
	seenAt  playback.Playhead
}

// hasFloatingCard reports whether a thing has a floating card, which it shows in place of a menu.
func hasFloatingCard(t scene.Thing) bool { return t.Kind == scene.Server || t.Kind == scene.Client }

// captionNews identifies the texts in the place of the caption that the user must not miss.
type captionNews struct {
	stop  int    // the lesson's current stop, or guide.NoStop
	alarm bool   // a violation has stopped the run
	toast string // the visible text of the toast, or ""
}

// recordNews records the news below the card, and reports whether any of them have appeared since the last call.
func (c *thingCard) recordNews(now captionNews) (hidesNews bool) {
	before := c.coveredNews
	c.coveredNews = now

	newAlarm := now.alarm && !before.alarm
	newToast := now.toast != "" && now.toast != before.toast
	return now.stop != before.stop || newAlarm || newToast
}

// markDrawn records that a layout draws the card, and reports whether it is the first one.
func (c *thingCard) markDrawn() (first bool) {
	first = !c.drawn
	c.drawn = true
	return first
}

// describeEntry returns the text of an entry's card, and remembers the leader that has counted its copies.
func (c *thingCard) describeEntry(in entrytext.In) entrytext.Text {
	in.CountedBy = c.countedBy
	text := entrytext.Describe(in, c.entry)
	if count := text.Comparison; count != nil {
		c.countedBy = count.Groups[0].Leader
	}
	return text
}

// followMessage returns the card's message as it was last seen. present is the message at the playhead, or nil.
func (c *thingCard) followMessage(present *cluster.MessageView, now playback.Playhead) *cluster.MessageView {
	if present != nil {
		c.message = *present
		c.seenAt = now
	}
	return &c.message
}

// sawMessageBefore reports whether the card last saw its message in the future f, before the given event.
func (c *thingCard) sawMessageBefore(f *travel.Future, event netsim.EventID) bool {
	return c.seenAt.Future == f && event > c.seenAt.At.Events
}
