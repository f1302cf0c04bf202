package probe

import (
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// If a follower keeps refusing AppendEntries, or keeps getting one snapshot, the mistake is usually in the line that sets
// its nextIndex. That line may assign the same value again and again, so the states do not show it. This file follows
// the assignments themselves.

// nextIndexWrite is the last assignment to the nextIndex of one peer.
type nextIndexWrite struct {
	at       site // zero if it is unknown
	isNew    bool // the leader has sent no request to the peer since then
	value    int  // of nextIndex at the last request
	recorded site // the site that the tape has
}

// nextIndexWrites has the last assignment for each peer of one server.
type nextIndexWrites []nextIndexWrite

// note notes an assignment to nextIndex, or to one of its elements. The caller holds mu.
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
		} else if peer == tape.Unknown { // it may be this element
			last.at = site{}
		}
	}
}

// recordSite records the last assignment to a peer's nextIndex, if the tape has another one. An AppendEntries
// or an InstallSnapshot to that peer must follow. leader is the global ID of the server that r reads.
// The caller holds mu.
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
	if value != last.value && !last.isNew { // a change without a hook, such as one through a pointer
		last.at = site{}
	}
	last.value = value
	last.isNew = false

	if last.at != last.recorded {
		last.recorded = last.at
		emit(tape.Event{Kind: tape.Remark, Server: leader, N: peer, Text: job.NextRemark + last.at.String()})
	}
}
