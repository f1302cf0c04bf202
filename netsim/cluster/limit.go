package cluster

import (
	"errors"
	"fmt"

	"raftarium/raft"
)

// The memory of a run grows with its log and the judge's records. An interactive run ends before
// memory runs out, because the interface is in the same process. The size is an estimate that
// depends only on the run, so the run ends at the same event on every computer.

// memoryLimit is the limit of a run's memory, in bytes, 0 if there is none.
func (o *Options) memoryLimit() int {
	switch {
	case o.Memory > 0:
		return o.Memory
	case o.Memory < 0 || !o.Narrate:
		return 0
	}
	return DefaultMemory
}

const (
	// memoryCheckEvery is the number of committed entries between two estimates.
	memoryCheckEvery = 1024
	// entryBytes is the size of an entry in the logs and on the disks, without its command.
	// viewEntryBytes is its additional size in the view of one server.
	entryBytes     = 112
	viewEntryBytes = 64
	// commandCopies is the number of places that hold the bytes of a command.
	commandCopies = 2
)

// size estimates the memory that the run takes, in bytes.
func (w *World) size() int {
	judgeBytes, commandBytes, valueBytes := w.judge.Size()
	longestLog := 0
	for i := range w.servers {
		longestLog = max(longestLog, w.servers[i].disk.log.len())
	}

	bytesPerEntry := entryBytes
	if w.opt.Narrate {
		bytesPerEntry += viewEntryBytes * len(w.servers)
	}
	if committed := int(w.committed); longestLog < committed {
		commandBytes = commandBytes / committed * longestLog // a snapshot stands for the others
	}
	return judgeBytes + longestLog*bytesPerEntry + commandBytes*commandCopies + valueBytes*2*len(w.servers)
}

// limitMemory ends the run if it takes too much memory. last is the last index committed.
func (w *World) limitMemory(last raft.Index) {
	w.nextMemoryCheck = last + memoryCheckEvery
	limit := w.opt.memoryLimit()
	if limit == 0 || w.outOfMemory || w.size() < limit {
		return
	}
	w.outOfMemory = true
	w.obs.remarked(raft.None, w.Full().Error())
}

// ErrFull is the cause of the error of [World.Full].
var ErrFull = errors.New("the run has ended")

// Full returns an error if the run has ended because it takes as much memory as
// Options.Memory allows. Then no event happens any more, and an action is refused with this
// error. It is nil as long as the run can go on.
func (w *World) Full() error {
	if !w.outOfMemory {
		return nil
	}
	return fmt.Errorf("%w: %s. Start a new one; with `snapshot 100000` the log stays short", ErrFull, w.FullReason())
}

// FullReason returns the clause that follows ErrFull in the error of Full, without its advice.
func (w *World) FullReason() string {
	return fmt.Sprintf("with %d committed entries it takes %d MB of memory, its limit", w.committed, w.opt.memoryLimit()>>20)
}
