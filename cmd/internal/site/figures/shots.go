package figures

import (
	"strings"
	"time"

	"raftarium/netsim"
)

// A film that exceeds these limits is trimmed from the start.
const (
	maxEvents = 2000
	maxFrames = 900
	maxLength = 45 * time.Second
)

// Frame durations, in real time.
const (
	frameTime = time.Second / 30
	// openingTime is the pause on the first frame, which the figure has just jumped to.
	openingTime = 700 * time.Millisecond
)

// shot holds the timing and caption of one frame.
type shot struct {
	at      netsim.Time
	caption string
	// hasEvents is set if any events happened since the previous frame or, for the first frame, since the run began.
	hasEvents bool
	// hasMoved is set once the film has shown a message or a state change.
	hasMoved bool
	// hold is how long the reader needs to notice this frame's change, in real time, or 0.
	hold time.Duration
	// afterWrite is set if this frame only completes the disk write for the previous frame's event.
	afterWrite bool
	// length is how long the frame is displayed, in real time. setLengths fills it in.
	length time.Duration
}

// setLengths times the shots so that the reader can take in every change and caption.
func setLengths(shots []shot) {
	if len(shots) == 0 { // a still figure
		return
	}
	holdAtChanges(shots)
	shots[0].length = openingTime

	// The first and last captions need no reading time: the first describes the past, and the last stays up after the
	// film ends.
	groups := groupByCaption(shots)
	read := map[string]bool{}
	for i := 1; i < len(groups)-1; i++ {
		previous := groups[i-1][0]
		current := groups[i][0]
		next := groups[i+1][0]

		needed := readingTime(current.caption, previous.caption)
		if next.at == current.at { // shared words can still be read in the next caption
			needed = min(needed, readingTime(current.caption, next.caption))
		}
		if read[current.caption] {
			needed /= 2
		}
		read[current.caption] = true
		extend(groups[i], needed)
	}
}

// holdAtChanges sets each shot's length from its hold. Shots less than a millisecond apart pause only once, on the last
// shot, for the longest of their holds. If three followers refuse at once, there's a single pause with all three
// refusals visible.
func holdAtChanges(shots []shot) {
	var pending time.Duration
	for i := range shots {
		s := &shots[i]
		s.length = frameTime
		pending = max(pending, s.hold)
		endsGroup := i == len(shots)-1 || shots[i+1].at.Sub(s.at) >= time.Millisecond
		if endsGroup {
			s.length = max(pending, frameTime)
			pending = 0
		}
	}
}

// groupByCaption splits shots into subslices wherever the caption changes.
func groupByCaption(shots []shot) (groups [][]shot) {
	begin := 0
	for i := range shots {
		if shots[i].caption != shots[begin].caption {
			groups = append(groups, shots[begin:i])
			begin = i
		}
	}
	return append(groups, shots[begin:])
}

// extend makes one caption's shots last at least as long as needed, by pausing on the first frame that shows the whole
// event.
func extend(group []shot, needed time.Duration) {
	missing := needed
	for _, s := range group {
		missing -= s.length
	}

	waiting := &group[0]
	if len(group) > 1 && group[1].afterWrite {
		waiting = &group[1]
	}
	waiting.length += max(missing, 0)
}

// readingTime returns the minimum display time for caption. Words that are at the same position in previous don't
// count.
func readingTime(caption, previous string) time.Duration {
	const glance, word = 450 * time.Millisecond, 115 * time.Millisecond
	total := glance
	old := strings.Fields(previous)
	for i, w := range strings.Fields(caption) {
		if i >= len(old) || old[i] != w {
			total += word
		}
	}
	return total
}

// countSkipped returns how many leading shots must be dropped to stay within maxLength and maxFrames.
func countSkipped(shots []shot) int {
	var length time.Duration
	for i := len(shots) - 1; i > 0; i-- {
		length += shots[i].length
		if length+shots[i-1].length > maxLength || len(shots)-i == maxFrames {
			return i
		}
	}
	return 0
}
