package probe

import (
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// If a follower keeps rejecting AppendEntries, or keeps receiving the same snapshot, the bug is usually in the line
// that sets its nextIndex. That line may assign the same value over and over, which wouldn't show up as a state change,
// so this file tracks the assignments themselves. It does the same for matchIndex, where each peer's element can come
// from a different line.

// peerWrite is the last assignment to one peer's element.
type peerWrite struct {
	at       site // zero if unknown
	isNew    bool // recordSite hasn't been called for the peer since
	value    int  // the element as of the last recordSite
	recorded site // the site last written to the tape
}

// peerWrites holds a server's last assignment to each element of nextIndex or matchIndex.
type peerWrites struct {
	field  job.Field
	remark string      // the prefix of its remarks
	last   []peerWrite // by peer
}

func newPeerWrites(field job.Field, remark string, peers int) peerWrites {
	return peerWrites{field: field, remark: remark, last: make([]peerWrite, peers)}
}

// note tracks an assignment to the field or one of its elements. The caller holds mu.
func (writes *peerWrites) note(w write, raft reflect.Value) {
	if !raft.IsValid() || !w.changes(raft) {
		return
	}
	peer := tape.Unknown
	if w.index != nil {
		peer = readInt(reflect.ValueOf(w.index))
	}

	for id := range writes.last {
		last := &writes.last[id]
		if !w.isPart || id == peer {
			last.at = w.at
			last.isNew = true
		} else if peer == tape.Unknown { // it might have been this element
			last.at = site{}
		}
	}
}

// recordSite records where peer's element was last assigned, unless the tape already says so. The event that the remark
// announces must follow. leader is the global ID of r's server. The caller holds mu.
func (writes *peerWrites) recordSite(r *stateReader, leader, peer int) {
	if raceDetectorOn || !r.raft.IsValid() {
		return
	}
	elements := perServer(layoutOf(pointee(r.raft.Type())).get(r.raft, writes.field), r.servers)
	if elements == nil {
		return
	}

	last := &writes.last[peer]
	value := elements[peer]
	if value != last.value && !last.isNew { // changed without a hook, perhaps through a pointer
		last.at = site{}
	}
	last.value = value
	last.isNew = false

	if last.at != last.recorded {
		last.recorded = last.at
		emit(tape.Event{Kind: tape.Remark, Server: leader, N: peer, Text: writes.remark + last.at.String()})
	}
}
