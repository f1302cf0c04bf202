package figures

import (
	"slices"
	"strings"
	"time"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures/rows"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// A passage is the part of a storyboard between two beats.

// The real times of a storyboard.
const (
	// passingTime is the time in which a passage goes over everything but the messages that matter.
	passingTime = time.Second
	// longestPassage limits a passage with many such messages.
	longestPassage = 4 * time.Second
	// struckTime shows the first step of an overwrite.
	struckTime = 800 * time.Millisecond
)

// settleTime is the virtual time within which events share a frame. It covers the write to a disk that follows an event.
const settleTime = 500 * time.Microsecond

// holdTime returns the time for which a film holds at a beat: a look at the picture, and the reading of the sentence.
func holdTime(beat article.Beat) time.Duration {
	const look, word = 900 * time.Millisecond, 230 * time.Millisecond
	return look + word*time.Duration(len(strings.Fields(beat.Sentence)))
}

// eventInstants plays a session up to end, and returns an instant after each group of events.
func eventInstants(s *cluster.Session, end netsim.Time) (instants []netsim.Time) {
	for !s.AdvanceWithin(end, 1) {
		advance(s, min(s.Now().Add(settleTime), end))
		instants = append(instants, s.Now())
	}
	return instants
}

// isMarked reports whether a message may be one that a beat marks.
func isMarked(m *cluster.MessageView, beat article.Beat) bool {
	const flights = 2 // a marked message may have been lost shortly before
	isRecent := instantOf(beat).Sub(m.Sent) <= flights*m.Due.Sub(m.Sent)
	return isRecent && slices.ContainsFunc(beat.Marks, func(mark article.Mark) bool {
		return mark.Kind == article.MarkMessages && rows.Endpoint(mark.Nodes[0]) == m.From
	})
}

// thinnedOut returns at most n of the instants, evenly spread, with the last one.
func thinnedOut(instants []netsim.Time, n int) []netsim.Time {
	if len(instants) <= n {
		return instants
	}
	kept := make([]netsim.Time, n)
	for i := range kept {
		kept[i] = instants[(i+1)*len(instants)/n-1]
	}
	return kept
}

// overwriteFrames draws the steps of the overwrites between the last table of a film, which may be nil, and its next frame.
func overwriteFrames(before *rows.Table, next frame, draw func(frame) []int) (frames []reelFrame) {
	if before == nil {
		return nil
	}
	for _, step := range rows.OverwriteSteps(before, next.table) {
		frames = append(frames, reelFrame{elements: draw(frame{view: next.view, table: step}), length: frameTime})
	}
	if len(frames) > 0 {
		frames[0].length = struckTime
	}
	return frames
}

// shorten speeds up a passage that would take longer than limit. Its overwrites keep their time, as long as they need
// no more than half of it.
func shorten(passage []reelFrame, limit time.Duration) {
	var overwrites, others time.Duration
	for _, frame := range passage {
		if frame.length == struckTime {
			overwrites += frame.length
		} else {
			others += frame.length
		}
	}

	forOverwrites := min(overwrites, limit/2)
	forOthers := min(others, limit-forOverwrites)
	for i := range passage {
		frame := &passage[i]
		if frame.length == struckTime {
			frame.length = time.Duration(float64(frame.length) * float64(forOverwrites) / float64(overwrites))
		} else {
			frame.length = time.Duration(float64(frame.length) * float64(forOthers) / float64(others))
		}
	}
}
