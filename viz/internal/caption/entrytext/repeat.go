package entrytext

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
	"raftarium/viz/scene"
)

// retryDistance is the number of entries that are searched for another copy of a request. A retry that is not
// applied yet is near its first copy, and near the end of a log.
const retryDistance = 64

// repeatText returns the text of a safe entry that repeats the write of an earlier one. ok is false for any other
// entry. "Safe" alone would suggest that the write takes effect twice.
func (d *describer) repeatText(safeVerdict string) (t Text, ok bool) {
	first, execution := d.firstCopy()
	if first == 0 {
		return Text{}, false
	}
	repeats := fmt.Sprintf("It repeats the request in entry %d", first)
	t = Text{Verdict: safeVerdict, Reason: repeats + ".", Retry: scene.ThingOperation(d.command().Client, d.command().Seq)}
	if !d.overwritten {
		t.Marks = scene.Reason{Servers: []raft.ID{d.server.ID}, Index: first}
	}

	isApplied := d.server.KV.Applied >= d.entry.Index
	tableWorks := rule.GuaranteesHold(d.View) && d.View.Verdict.ExactlyOnce && !d.OtherService
	switch {
	case isApplied && execution != nil && d.server.Outcome(execution).Skipped:
		t.Verdict = d.entryName() + " is safe, but was skipped."
	case !isApplied && tableWorks:
		t.Verdict = d.entryName() + " is safe, but will be skipped."
	default:
		return t, true
	}
	t.Reason = repeats + ", and the session table lets a request take effect only once."
	return t, true
}

// firstCopy returns the index of an earlier entry with the write of this safe one, or 0. execution is that of
// this entry, or nil if no server has applied it.
func (d *describer) firstCopy() (first raft.Index, execution *cluster.Execution) {
	c, service := d.command(), &d.View.Service
	if c.Client == 0 || !c.Op.Kind.Writes() || d.isGiven() {
		return 0, nil
	}
	if i := slices.IndexFunc(service.Repeats, func(x *cluster.Execution) bool { return x.Index == d.entry.Index }); i >= 0 {
		return service.Repeats[i].First, service.Repeats[i]
	}
	if x := service.Find(c.Client, c.Seq); x != nil && x.Index < d.entry.Index {
		return x.Index, nil
	}
	if d.overwritten { // the row has another log than the one with this entry
		return 0, nil
	}

	for i := max(d.entry.Index, retryDistance) - retryDistance + 1; i < d.entry.Index; i++ {
		if e := d.server.Raft.Entry(i); e != nil && hasRequest(e, &c) {
			return i, nil
		}
	}
	return 0, nil
}

// hasRequest reports whether an entry has the request of a command.
func hasRequest(e *raft.Entry, c *kv.Command) bool {
	own, err := kv.DecodeCommand(e.Data)
	return e.Kind == raft.EntryCommand && err == nil && own.Client == c.Client && own.Seq == c.Seq
}
