package probe

import (
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// If a follower keeps rejecting AppendEntries, or keeps receiving the same snapshot, the bug is usually in the line
// that sets its nextIndex. That line may assign the same value over and over, which wouldn't show up as a state change,
// so this file tracks the assignments themselves.

// nextIndexWrite is the last assignment to one peer's nextIndex.
type nextIndexWrite struct {
	at       site // zero if unknown
	isNew    bool // no request has gone to the peer since
	value    int  // nextIndex as of the last request
	recorded site // the site last written to the tape
}

// nextIndexWrites holds a server's last assignment for each peer.
type nextIndexWrites []nextIndexWrite

// note tracks an assignment to nextIndex or one of its elements. The caller holds mu.
func (writes nextIndexWrites) note(w write, raft reflect.Value) {
	if !raft.IsValid() || !w.changes(raft) {
		return
	}
	peer := tape.Unknown
	if w.index != nil {
		peer = readInt(reflect.ValueOf(w.index))
	}

	for id := range writes {
		last := &writes[id]
		if !w.isPart || id == peer {
			last.at = w.at
			last.isNew = true
		} else if peer == tape.Unknown { // it might have been this element
			last.at = site{}
		}
	}
}

// recordSite records where peer's nextIndex was last assigned, unless the tape already says so. An AppendEntries or
// InstallSnapshot to that peer must follow. leader is the global ID of r's server. The caller holds mu.
func (writes nextIndexWrites) recordSite(r *stateReader, leader, peer int) {
	if raceDetectorOn || !r.raft.IsValid() {
		return
	}
	nextIndex := layoutOf(pointee(r.raft.Type())).get(r.raft, job.Next)
	if !nextIndex.IsValid() || nextIndex.Len() != r.servers {
		return
	}

	last := &writes[peer]
	value := readInt(nextIndex.Index(peer))
	if value != last.value && !last.isNew { // changed without a hook, perhaps through a pointer
		last.at = site{}
	}
	last.value = value
	last.isNew = false

	if last.at != last.recorded {
		last.recorded = last.at
		emit(tape.Event{Kind: tape.Remark, Server: leader, N: peer, Text: job.NextRemark + last.at.String()})
	}
}
