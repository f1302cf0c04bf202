package guide

import "raftarium/netsim"

// Beat describes a beat to the tests.
type Beat struct {
	Text         string
	Until        netsim.Time
	Decisive     bool // it has a long pause
	SlowsMessage bool
	Still        bool
}

// BeatsAfter returns the beats of a built-in lesson's stretch from stop to the next one.
func BeatsAfter(lesson string, stop int) (all []Beat) {
	for _, b := range lessonStyles[lesson].beatsAfter(stop) {
		all = append(all, Beat{
			Text:         b.text,
			Until:        netsim.Time(b.until),
			Decisive:     b.pace == decisive || b.pace == overwrite,
			SlowsMessage: b.pace.lastHop > 0,
			Still:        b.pace == still,
		})
	}
	return all
}
