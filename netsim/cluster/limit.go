package cluster

import (
	"errors"

	"raftarium/raft"
)

// A run's memory use grows with its log and the checkers' records. An interactive run must end before memory runs out,
// because it shares a process with the interface. The size is estimated from the run alone, so the run ends at the same
// event on every computer.

// memoryLimit returns the run's memory limit in bytes, or 0 for none.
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
	// commandCopies is how many copies of each command are kept.
	commandCopies = 2
)

// estimateMemory estimates the run's memory use in bytes.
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
		commandBytes = commandBytes / committed * longestLog // the rest were compacted
	}
	return judgeBytes + longestLog*bytesPerEntry + commandBytes*commandCopies + valueBytes*2*len(sys.servers)
}

// memoryBudget decides when a run takes too much memory.
type memoryBudget struct {
	limit     int        // in bytes, or 0 for none
	hasViews  bool       // the run is narrated, so a view also holds the logs
	nextCheck raft.Index // commit index of the next estimate
	exhausted bool       // the run has ended; never reset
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

// ErrFull is wrapped by the error that [World.Full] returns.
var ErrFull = errors.New("the run has ended")
