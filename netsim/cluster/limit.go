package cluster

import (
	"errors"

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

// estimateMemory estimates the memory that the run takes, in bytes.
func estimateMemory(sys *system, hasViews bool) int {
	judgeBytes, commandBytes, valueBytes := sys.judge.Size()
	longestLog := 0
	for i := range sys.servers {
		longestLog = max(longestLog, sys.servers[i].disk.log.len())
	}

	bytesPerEntry := entryBytes
	if hasViews {
		bytesPerEntry += viewEntryBytes * len(sys.servers)
	}
	if committed := int(sys.committed); longestLog < committed {
		commandBytes = commandBytes / committed * longestLog // a snapshot stands for the others
	}
	return judgeBytes + longestLog*bytesPerEntry + commandBytes*commandCopies + valueBytes*2*len(sys.servers)
}

// memoryBudget decides when a run takes too much memory.
type memoryBudget struct {
	limit     int        // in bytes, or 0 for none
	hasViews  bool       // the run is narrated, so a view has its logs too
	nextCheck raft.Index // commit index of the next estimate
	exhausted bool       // the run has ended; it stays set
}

func (m *memoryBudget) isDue(committed raft.Index) bool { return committed >= m.nextCheck }

// check estimates the memory, and reports whether it has reached the limit for the first time.
func (m *memoryBudget) check(sys *system) (ranOut bool) {
	m.nextCheck = sys.committed + memoryCheckEvery
	if m.limit == 0 || m.exhausted {
		return false
	}
	m.exhausted = estimateMemory(sys, m.hasViews) >= m.limit
	return m.exhausted
}

// ErrFull is the cause of the error of [World.Full].
var ErrFull = errors.New("the run has ended")
