package replay

import (
	"fmt"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// translator rewrites real log entries for the checkers and the tape. A real command carries its session's ClientID,
// but they only know about slots (see slots.go). If session 40 occupies slot C1:
//
//	real entry                     translation
//	#5 of session 40, a Put        its operation's command, such as C1 #6
//	the expiry of session 40       the same command, with client C1
//	a write without a request      a labelled no-op; checking stops here
type translator struct {
	out *report
	ops *operations
	// cache ensures that all servers get the same translation, even if a session changes slots.
	cache map[entryID]entry
}

type entryID struct {
	index raft.Index
	term  raft.Term
	data  string // included so that Log Matching violations survive translation
}

// entry is a translated log entry. op is nil unless the entry came from a recorded request.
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

// translate returns e's translation. Only the first call for an entry has side effects; see translateNew.
func (t *translator) translate(e *raft.Entry) entry {
	if e.Kind != raft.EntryCommand {
		return entry{Entry: *e}
	}
	key := entryID{e.Index, e.Term, string(e.Data)}
	translated, known := t.cache[key]
	if !known {
		translated = t.translateNew(*e)
		t.cache[key] = translated
	}
	return translated
}

// translateNew translates an entry that hasn't been seen before. It marks the entry's operation as logged, or ends the
// checks if there is no such operation.
func (t *translator) translateNew(e raft.Entry) entry {
	c, err := kv.DecodeCommand(e.Data)
	if err != nil { // not a command: the driver is binding a member to its data folder
		return labelledNoOp(e, "member")
	}
	if client := t.ops.lastSlot(c.Session); c.Op.Kind == kv.Expire && client != nil {
		c.Client = client.id
		e.Data = c.AppendTo(nil)
		return entry{Entry: e}
	}

	if op := t.ops.forEntry(&e, &c); op != nil {
		op.logged = true
		e.Data = op.AppendTo(nil)
		return entry{Entry: e, op: op}
	}

	t.out.cannotFollow(e.Index, "another write has the same session and sequence number, which can happen when a client retries a conditional write")
	return labelledNoOp(e, script.Visible(fmt.Sprintf("%.40s", c.Op)))
}

// labelledNoOp stands in for a command that has no slot. The checkers skip it, and the visualizer shows the label.
func labelledNoOp(e raft.Entry, label string) entry {
	e.Kind = raft.EntryNoOp
	e.Data = cluster.LabelData(label)
	return entry{Entry: e}
}
