package scene

import (
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/eventlog"
	"raftarium/viz/scene/internal/verdict"
)

// This file connects Frame to the packages eventlog and verdict. The narration is the event log, which lists the
// notable events of the run. A story is an explanation, which lists the events that led to one result. The pill is
// the verdict of the checkers in the top bar.

// FeedLine is a line of the event log.
type FeedLine = eventlog.Line

// PlayheadHeight is the height of the mark of the playhead in a story, in points.
const PlayheadHeight = eventlog.PlayheadHeight

// Narration lists the events of the run, newest first. notes are in order of time. skip is the
// scroll position: the number of newest notes to omit, at most [Frame.NarrationEnd]. Narration
// returns the number of visible notes, whose nodes are the last in the tree.
func (f *Frame) Narration(area draw.Rect, notes []FeedLine, skip int) (shown int) {
	return eventlog.DrawEvents(f.canvas(), f.View, area, notes, skip)
}

// NarrationHead returns the height of the narration's heading.
func (f *Frame) NarrationHead() float32 { return eventlog.HeadHeight(f.Options.style()) }

// NarrationEnd returns the maximum number of newest notes that can be skipped while the others
// still fill the area.
func (f *Frame) NarrationEnd(area draw.Rect, notes []FeedLine) int {
	return eventlog.MaxSkip(f.canvas(), f.View, area, notes)
}

// Playhead draws the line between the past and the future of a story.
func (f *Frame) Playhead(r draw.Rect) { eventlog.DrawPlayhead(f.canvas(), f.View.Now, r) }

// StoryLineHeight returns the height of a line in a story of the given width.
func (f *Frame) StoryLineHeight(width float32, l *story.Line) float32 {
	return eventlog.StoryLineHeight(f.canvas(), f.View, width, l)
}

// StoryLine draws a line of a story, dimmed if it is after the playhead. It returns its time and
// its words for screen readers.
func (f *Frame) StoryLine(r draw.Rect, l *story.Line) (clock, words string) {
	return eventlog.DrawStoryLine(f.canvas(), f.View, r, l)
}

// Pill draws the verdict at the right end of an area. It is a status, which a screen reader announces
// when it changes.
func (f *Frame) Pill(area draw.Rect) { verdict.Draw(f.canvas(), f.View, area) }

// FailedTestPill is like Pill, for a run in which a test has found a failure that the checkers do not see.
func (f *Frame) FailedTestPill(area draw.Rect) { verdict.DrawFailedTest(f.canvas(), area) }

// Defence returns the meaning of a property's violation and a hint for its inspection.
func Defence(p check.Property) string { return verdict.Defence(p) }
