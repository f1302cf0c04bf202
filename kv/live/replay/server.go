package replay

import (
	"hash/crc32"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// server has the records of a server, and its state after the steps so far.
type server struct {
	id       raft.ID
	cursor               // its position in the records
	disk     diskHistory // outlasts a process
	volatile             // zero between two processes
}

// volatile is the state of one process.
type volatile struct {
	up        bool
	status    raft.Status         // after the node's last step, without the log
	held      []heldSend          // in the order of sending
	snapshots []*raft.Snapshot    // that the node has applied, and the service has yet to restore; oldest first
	waiting   map[kv.ClientID]try // requests without a reply, by their real ClientID
	states    stateWriter
}

// diskState summarizes the contents of a disk after a save.
type diskState struct {
	raft.HardState
	last   raft.Index // of the log
	save   raft.SaveSeq
	change int // the number of the tape.Change that shows the save, from 1 at each start
}

// after returns the state that results from a save. writeSave sets its field change.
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

// diskHistory has the states in which a crash may leave a disk, and is never empty. If the node has
// requested the saves 1 to 5 and knows that 3 is durable, it has the states after 3, 4 and 5.
type diskHistory []diskState

func (h diskHistory) durable() diskState { return h[0] }
func (h diskHistory) newest() *diskState { return &h[len(h)-1] }

// since drops the states before a save that has become durable.
func (h diskHistory) since(saved raft.SaveSeq) diskHistory {
	for len(h) > 1 && h[1].save <= saved {
		h = h[1:]
	}
	return h
}

// explains reports whether a restart can find this term, vote and end of the log.
func (h diskHistory) explains(found diskState) bool {
	return slices.ContainsFunc(h, func(d diskState) bool { return d.HardState == found.HardState && d.last == found.last })
}

// heldSend is a message that waits for a save.
type heldSend struct {
	raft.Send
	time int64 // of the step that sent it, on the sender's clock
}

// messageID is equal in the records of a message's sender and of its receiver.
type messageID struct {
	from, to raft.ID
	sent     int64
	checksum uint32
}

func identify(from, to raft.ID, sent int64, m raft.Message) messageID {
	return messageID{from, to, sent, crc32.ChecksumIEEE(m.AppendTo(nil))}
}

// inFlight has the numbers on the tape of the messages that are sent and not delivered. An ID has several
// numbers if one step sends equal messages.
type inFlight map[messageID][]int

func (f inFlight) has(id messageID) bool { return len(f[id]) > 0 }

// take removes and returns the first number of an ID that f has.
func (f inFlight) take(id messageID) int {
	number := f[id][0]
	f[id] = f[id][1:]
	if !f.has(id) {
		delete(f, id)
	}
	return number
}
