package replay

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// translator converts real log entries for the judge and the tape. A real command has the ClientID of its session, but
// they know only slots: a few clients that the sessions take turns to use. If session 40 has the slot C1:
//
//	real entry                     translation
//	#5 of session 40, a Put        the command of its operation, such as C1 #6
//	the expiry of session 40       the same command, with the client C1
//	a write without a request      a no-op with a label; the checks end here
type translator struct {
	out   *report
	ops   *operations
	known map[entryID]entry // a session may change its slot, but all servers must get the same translation
}

type entryID struct {
	index raft.Index
	term  raft.Term
	data  string // a violation of log matching must survive the translation
}

// entry is a log entry with the numbers of a slot. op is nil unless a recorded request has caused it.
type entry struct {
	raft.Entry
	op *operation
}

func (t *translator) translateAll(entries []raft.Entry) []raft.Entry {
	list := make([]raft.Entry, len(entries))
	for i := range entries {
		list[i] = t.translate(&entries[i]).Entry
	}
	return list
}

// translate returns the translation of an entry. Only the first call for an entry has effects: see admitCommand.
func (t *translator) translate(e *raft.Entry) entry {
	if e.Kind != raft.EntryCommand {
		return entry{Entry: *e}
	}
	key := entryID{e.Index, e.Term, string(e.Data)}
	translated, known := t.known[key]
	if !known {
		translated = t.admitCommand(*e)
		t.known[key] = translated
	}
	return translated
}

// admitCommand handles the first appearance of a real entry, and returns its translation. It marks the entry's
// operation as logged, or ends the checks if that operation is missing.
func (t *translator) admitCommand(e raft.Entry) entry {
	c, err := kv.DecodeCommand(e.Data)
	if err != nil { // no command, but the entry with which the driver binds a member to its data folder
		return labelledNoOp(e, "member")
	}
	if client := t.ops.lastSlot(c.Session); c.Op.Kind == kv.Expire && client != nil {
		c.Client = client.id
		e.Data = c.AppendTo(nil)
		return entry{Entry: e}
	}

	if op := t.ops.ofEntry(&e, &c); op != nil {
		op.logged = true
		e.Data = op.AppendTo(nil)
		return entry{Entry: e, op: op}
	}

	t.out.cannotFollow(e.Index, "its client has used a sequence number for two writes")
	return labelledNoOp(e, script.Visible(fmt.Sprintf("%.40s", c.Op)))
}

// labelledNoOp replaces a command without a slot. The judge skips it, and the visualizer shows the label.
func labelledNoOp(e raft.Entry, label string) entry {
	e.Kind = raft.EntryNoOp
	e.Data = cluster.LabelData(label)
	return entry{Entry: e}
}
