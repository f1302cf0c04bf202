package figures

import (
	"fmt"
	"time"

	"raftarium/netsim/cluster"
)

// loopTime is the real time of one round of a loop.
const loopTime = 2500 * time.Millisecond

// recordLoop returns the film that a still picture repeats, as a script for loop.js of the manual. Only messages and timers
// may move in it, because any other change would be undone each time that the film begins again.
func (b *storyboard) recordLoop(narrow bool) ([]byte, error) {
	const frames = loopTime / frameTime
	s := b.sessionAt(b.end())
	var view cluster.View
	s.View(&view)
	firstState := visibleState(&view)

	var r reel
	for i := range frames {
		advance(s, b.end().Add(b.direction.Loop*i/frames))
		contents := b.frameOf(s, &view)
		if visibleState(&view) != firstState {
			return nil, fmt.Errorf("the cluster changes at %v, so the loop must end before that", s.Now())
		}

		contents.table = b.unmarkedTable(&contents.view)
		elements, err := r.draw(&b.figure, contents, narrow)
		if err != nil {
			return nil, err
		}
		r.add(reelFrame{elements: elements, length: frameTime})
	}
	return r.script()
}
