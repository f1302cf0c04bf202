package replay

import (
	"hash/crc32"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// server holds one server's records and its replayed state.
type server struct {
	id raft.ID
	cursor
	disk     diskHistory // survives restarts
	volatile             // zero between processes
}

// volatile is the state that is lost when a process ends.
type volatile struct {
	up        bool
	status    raft.Status             // after the node's last step, without the log
	held      []heldSend              // oldest first
	snapshots []*raft.Snapshot        // applied by the node but not yet restored by the service; oldest first
	waiting   map[kv.ClientID]attempt // pending requests, keyed by real ClientID
	states    stateWriter
}

// diskState summarizes a disk's contents after a save.
type diskState struct {
	raft.HardState
	last   raft.Index // last log index
	save   raft.SaveSeq
	change int // which tape.Change shows the save, counting from 1 in each process
}

// after returns d with save applied. It leaves change for nodes.writeSave to set.
func (d diskState) after(save *raft.Save) diskState {
	d.HardState = save.State
	d.save = save.Seq
	if save.Snapshot != nil {
		d.last = max(d.last, save.Snapshot.Index)
	}
	if save.From > 0 {
		d.last = save.From - 1 + raft.Index(len(save.Entries))
	}
	return d
}

// diskHistory lists the states that a crash could leave a disk in. It is never empty. If the node has requested saves 1
// to 5 and knows that 3 is durable, it holds the states after 3, 4 and 5.
type diskHistory []diskState

func (h diskHistory) durable() diskState { return h[0] }
func (h diskHistory) newest() *diskState { return &h[len(h)-1] }

// since drops the states that precede the given durable save.
func (h diskHistory) since(saved raft.SaveSeq) diskHistory {
	for len(h) > 1 && h[1].save <= saved {
		h = h[1:]
	}
	return h
}

// explains reports whether some possible state matches the term, vote and last index found on restart.
func (h diskHistory) explains(found diskState) bool {
	return slices.ContainsFunc(h, func(d diskState) bool { return d.HardState == found.HardState && d.last == found.last })
}

// heldSend is a message waiting for a save to become durable.
type heldSend struct {
	raft.Send
	time int64 // the sending step's time, on the sender's clock
}

// messageID matches up a message in the sender's and receiver's records.
type messageID struct {
	from, to raft.ID
	sent     int64
	checksum uint32
}

func newMessageID(from, to raft.ID, sent int64, m raft.Message) messageID {
	return messageID{from, to, sent, crc32.ChecksumIEEE(m.AppendTo(nil))}
}

// inFlight maps undelivered messages to their numbers on the tape. An ID has several numbers if one step sent identical
// messages.
type inFlight map[messageID][]int

func (f inFlight) has(id messageID) bool { return len(f[id]) > 0 }

// take removes and returns the oldest number for id, which must be present.
func (f inFlight) take(id messageID) int {
	number := f[id][0]
	f[id] = f[id][1:]
	if !f.has(id) {
		delete(f, id)
	}
	return number
}
