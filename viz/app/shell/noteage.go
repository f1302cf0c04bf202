package shell

import (
	"strings"

	"raftarium/viz/internal/player/guide"
)

// A click that would leave a lesson's caption is ignored while that caption is new. Nobody can have read it yet, so the
// click was meant for the previous one: it's the second half of a double click, or a Skip that came just too late.
// Keys and scripts aren't delayed.

// newNoteTicks is how long a caption counts as new.
const newNoteTicks = TicksPerSecond / 3

// noteID identifies a lesson's caption.
type noteID struct {
	stops   *guide.StopList
	stop    int
	playing bool // the run is playing from stop to the next one
}

// noteAge tracks whether the lesson's caption is new.
type noteAge struct {
	note     noteID
	newUntil uint64 // the first tick at which note is no longer new
}

// update records the caption that is shown at the given tick.
func (a *noteAge) update(note noteID, tick uint64) {
	if note != a.note {
		*a = noteAge{note: note, newUntil: tick + newNoteTicks}
	}
}

// swallows reports whether to ignore a click on target.
func (a *noteAge) swallows(target clickTarget, tick uint64) bool {
	advances := target.id == "stops/next" || target.id == cueID || strings.HasPrefix(target.id, "choice/")
	return advances && tick < a.newUntil
}
