package figures

import (
	"strings"
	"time"

	"raftarium/netsim"
)

// The limits of a film. A longer way loses its beginning.
const (
	maxEvents = 2000
	maxFrames = 900
	maxLength = 45 * time.Second
)

// The real times of a film.
const (
	frameTime = time.Second / 30
	// openingTime shows the first frame, to which the picture has just jumped.
	openingTime = 700 * time.Millisecond
)

// shot has the timing of one frame of a film.
type shot struct {
	at      netsim.Time
	caption string
	// hasEvents means that events have happened since the frame before, or since the start of the run for the first.
	hasEvents bool
	// hasMoved means that a message has travelled or a state has changed up to this frame.
	hasMoved bool
	// hold is the real time that a reader needs to see the change in this frame, or 0.
	hold time.Duration
	// afterWrite means that the frame only adds the write to disk that belongs to the event of the frame before.
	afterWrite bool
	// length is the real time for which the frame shows. It is 0 until setLengths has run.
	length time.Duration
}

// setLengths gives each change and each caption the time that a reader needs.
func setLengths(shots []shot) {
	if len(shots) == 0 { // a still figure
		return
	}
	holdAtChanges(shots)
	shots[0].length = openingTime

	// The first caption is about the past, and the last one stays when the film has ended. So these two need no time.
	groups := groupByCaption(shots)
	read := map[string]bool{}
	for i := 1; i < len(groups)-1; i++ {
		previous := groups[i-1][0]
		current := groups[i][0]
		next := groups[i+1][0]

		needed := readingTime(current.caption, previous.caption)
		if next.at == current.at { // the reader can read their common words in the next caption
			needed = min(needed, readingTime(current.caption, next.caption))
		}
		if read[current.caption] {
			needed /= 2
		}
		read[current.caption] = true
		extend(groups[i], needed)
	}
}

// holdAtChanges sets the length of each shot by its hold. Shots less than a millisecond apart share the longest of their
// holds, at the last of them. So if three followers refuse at once, the film waits once, with all three refusals in view.
func holdAtChanges(shots []shot) {
	var pending time.Duration
	for i := range shots {
		s := &shots[i]
		s.length = frameTime
		pending = max(pending, s.hold)
		isLastOfInstant := i == len(shots)-1 || shots[i+1].at.Sub(s.at) >= time.Millisecond
		if isLastOfInstant {
			s.length = max(pending, frameTime)
			pending = 0
		}
	}
}

// groupByCaption divides the shots wherever the caption changes. The groups share the memory of shots.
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

// extend makes the shots of one caption last at least for a time. The film waits at the first picture that shows the whole event.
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

// readingTime returns the least time for which a caption shows. A word that stays in its place needs no reading.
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

// countSkipped returns the number of shots at the beginning without which a film keeps its limits.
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
