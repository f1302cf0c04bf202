package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// diskLoss animates the entries that a failed disk loses: they are struck through, and then fall out of their row. The
// view forgets such entries at once, so diskLoss keeps the end of the log from one image to the next.
type diskLoss struct {
	onDisk    []raft.Entry // the last entries on the disk, as of the last image
	lost      []raft.Entry // valid while ticksLeft > 0
	ticksLeft int
}

const (
	fallTicks  = 42  // after strikeTicks, so that the animation is as long as an overwrite's
	fallRows   = 0.7 // the distance; after a whole row, the entries would seem to join the next log
	maxFalling = 32  // entries; earlier ones are rarely in view
)

// update starts the animation if s is down, and has lost entries from its disk since the last image. Without animate,
// it ends the animation instead.
func (d *diskLoss) update(s *cluster.ServerView, animate bool) {
	firstLost := slices.IndexFunc(d.onDisk, func(e raft.Entry) bool { return e.Index > s.Raft.Last() })
	switch {
	case s.Up || !animate:
		d.ticksLeft = 0
	case firstLost >= 0:
		d.lost = append(d.lost[:0], d.onDisk[firstLost:]...)
		d.ticksLeft = strikeTicks + fallTicks
	}

	d.onDisk = d.onDisk[:0]
	last := min(s.Durable, s.Raft.Last())
	for i := max(s.Raft.FirstIndex(), max(last, maxFalling)-maxFalling+1); i <= last; i++ {
		d.onDisk = append(d.onDisk, *s.Raft.Entry(i))
	}
}

func (d *diskLoss) tick() (moves bool) {
	moves = d.ticksLeft > 0
	d.ticksLeft = max(d.ticksLeft-1, 0)
	return moves
}

// progress returns how far the entries have been struck through and have fallen, each from 0 to 1.
func (d *diskLoss) progress() (struck, fallen float32) {
	struck = smoothstep(2 * (1 - float32(d.ticksLeft-fallTicks)/strikeTicks))
	fallen = max(1-float32(d.ticksLeft)/fallTicks, 0)
	return struck, fallen * fallen // they accelerate
}
