package service

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// incarnation is one life of a key-value server, from start to crash. It records which entries and snapshots Raft gave
// the service, to help explain a wrong result.
type incarnation struct {
	*groupLog
	boot      *tape.Event
	crash     *tape.Event  // nil while it's running
	saveCrash *tape.Event  // the SaveCrashRemark if it crashed right after a save, or nil
	previous  *incarnation // the same server's last life, or nil

	// What it received on applyCh.
	ownApplies map[int]*tape.Event // by index
	lastIndex  int                 // the last command's or snapshot's index
	// outOfOrder is the first message that skips a command or goes backwards, or nil.
	outOfOrder            *tape.Event
	indexBeforeOutOfOrder int
	// unsent holds the messages after lastIndex that a select didn't send, one per index. Raft may still retry them.
	unsent []*tape.Event
	// firstOffer and lastOffer are the first and the latest unsent message in a row with the same index, or nil.
	firstOffer, lastOffer *tape.Event

	// Its snapshots.
	restores          []restoredSnapshot
	bootSnapshot      bool // it started with a snapshot in its Persister
	mayHaveInstalled  bool // it has received an InstallSnapshot, or an unknown RPC
	snapshotDataIndex int  // the dataIndex of the next snapshot that it restores

	// Its activity as leader.
	lastAppendEntries *tape.Event // the last one with a readable leaderCommit, or nil
	lastStarted       *attempt    // the last attempt to reach Start
	arrivals, starts  int         // how many attempts have arrived, and how many reached Start
}

// restoredSnapshot is a snapshot that a service loaded.
type restoredSnapshot struct {
	event     *tape.Event // the Boot if it came from the Persister, otherwise the event that revealed it
	index     int         // its last index, according to Raft
	dataIndex int         // the index at which it was really taken, or 0 if unknown
}

// hasApplied reports whether inc received committed attempt t's entry as a command on applyCh.
func (inc *incarnation) hasApplied(t *attempt) bool { return inc.ownApplies[t.indexIn(inc)] != nil }

// snapshotBetween returns the first restored snapshot whose last index is in [from, to).
func (inc *incarnation) snapshotBetween(from, to int) (snapshot restoredSnapshot, found bool) {
	for _, s := range inc.restores {
		if from <= s.index && s.index < to {
			return s, true
		}
	}
	return restoredSnapshot{}, false
}

// noteOutOfOrder remembers the first applyCh message that doesn't follow on from lastIndex.
func (inc *incarnation) noteOutOfOrder(e *tape.Event) {
	if inc.outOfOrder == nil {
		inc.outOfOrder = e
		inc.indexBeforeOutOfOrder = inc.lastIndex
	}
}

// noteUnsent notes a message that a select didn't send.
func (inc *incarnation) noteUnsent(e *tape.Event) {
	if inc.firstOffer == nil || inc.firstOffer.N != e.N {
		inc.firstOffer = e
	}
	inc.lastOffer = e

	sameIndex := func(other *tape.Event) bool { return other.N == e.N }
	if e.N > inc.lastIndex && !slices.ContainsFunc(inc.unsent, sameIndex) {
		inc.unsent = append(inc.unsent, e)
	}
}

// keepsOffering reports whether a select failed to send the same message both before and after the given time. inc may
// be nil.
func (inc *incarnation) keepsOffering(at time.Duration) bool {
	return inc != nil && inc.firstOffer != nil && inc.firstOffer.At < at && inc.lastOffer.At > at
}

// dropsBefore returns the unsent messages that Raft skips if its next command has the given index.
func (inc *incarnation) dropsBefore(index int) (drops []drop) {
	mayHaveRestored := inc.mayHaveInstalled || (inc.lastIndex == 0 && inc.bootSnapshot)
	for _, message := range inc.unsent {
		if message.N < index {
			drops = append(drops, drop{message: message, server: inc, certain: !mayHaveRestored})
		}
	}
	return drops
}

// advanceTo notes that the service got a command or a snapshot with the given index.
func (inc *incarnation) advanceTo(index int) {
	inc.lastIndex = index
	inc.unsent = slices.DeleteFunc(inc.unsent, func(e *tape.Event) bool { return e.N <= index })
}

// isMisplaced reports whether any command lies between the index at which s was taken and the index that Raft claims
// for it. The service would miss that command or get it twice.
func (inc *incarnation) isMisplaced(s restoredSnapshot) bool {
	if s.dataIndex <= 0 {
		return false
	}
	for index := min(s.dataIndex, s.index) + 1; index <= max(s.dataIndex, s.index); index++ {
		if inc.firstInGroup[index] != nil {
			return true
		}
	}
	return false
}

// leadsAfter reports whether inc sent an AppendEntries after the given time.
func (inc *incarnation) leadsAfter(at time.Duration) bool {
	return inc.lastAppendEntries != nil && inc.lastAppendEntries.At > at
}
