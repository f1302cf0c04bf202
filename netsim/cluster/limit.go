package cluster

import (
	"fmt"

	"raftarium/raft"
)

// A run keeps its log, and all that the judge has to know of it, so that its memory grows
// as long as it lasts. A run that people watch ends by itself before the memory does: the
// interface, in which it could be lost, is in the same process. The size is an estimate
// that depends on the run alone, so that the run ends at the same place on each machine.

// memoryOf is the limit of a run's memory, in bytes, 0 if there is none.
func (o *Options) memoryOf() int {
	switch {
	case o.Memory < 0 || o.Memory == 0 && !o.Narrate:
		return 0
	case o.Memory > 0:
		return o.Memory
	}
	return defaultMemory
}

const (
	// weighEvery is the number of committed entries between two estimates.
	weighEvery = 1024
	// entryBytes is the memory of an entry in the log of a server and on the disks, without
	// its command; shownBytes that in the log of one server that people see.
	entryBytes = 112
	shownBytes = 64
	// commandCopies is the number of places that hold the bytes of a command.
	commandCopies = 2
)

// size estimates the memory that the run takes, in bytes.
func (w *World) size() int {
	judge, commands, values := w.judge.Size()
	entries := 0
	for i := range w.servers {
		entries = max(entries, w.servers[i].disk.log.len())
	}
	each := entryBytes
	if w.opt.Narrate {
		each += shownBytes * len(w.servers)
	}
	if n := int(w.committed); entries < n {
		commands = commands / n * entries // a snapshot stands for the others
	}
	return judge + entries*each + commands*commandCopies + values*2*len(w.servers)
}

// weigh ends the run if it takes too much memory. last is the last index committed.
func (w *World) weigh(last raft.Index) {
	w.weighAt = last + weighEvery
	limit := w.opt.memoryOf()
	if limit == 0 || w.spent || w.size() < limit {
		return
	}
	w.spent = true
	w.obs.ended(w.Full())
}

// Full returns an error if the run has ended because it takes as much memory as
// Options.Memory allows. Then no event happens any more, and an action is refused with this
// error. It is nil as long as the run can go on.
func (w *World) Full() error {
	if !w.spent {
		return nil
	}
	return fmt.Errorf("the run has ended: with %d committed entries it takes %d MB of memory, its limit. Start a new one; with `snapshot 100000` the log stays short",
		w.committed, w.opt.memoryOf()>>20)
}
