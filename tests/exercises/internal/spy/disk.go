package spy

import (
	"fmt"
	"slices"

	"raftarium/raft"
)

// diskAfter returns the event with which the node would restart if its disk had completed the saves up to seq.
func (p *Probe) diskAfter(seq raft.SaveSeq) raft.Start {
	disk := p.start
	disk.Log = slices.Clone(disk.Log)
	for _, s := range p.total.Saves {
		if s.Seq > seq {
			break
		}
		disk.State = s.State
		disk.Extra = s.Extra
		if s.From != 0 {
			disk.Log = slices.DeleteFunc(disk.Log, func(e raft.Entry) bool { return e.Index >= s.From })
			disk.Log = append(disk.Log, s.Entries...)
		}
		if s.Snapshot != nil {
			disk.Snapshot = s.Snapshot
			disk.Log = slices.DeleteFunc(disk.Log, func(e raft.Entry) bool { return e.Index <= s.Snapshot.Index })
		}
	}
	return disk
}

// Disk completes all writes, and returns the event with which the node would then restart.
func (p *Probe) Disk() raft.Start {
	p.FinishWrites()
	return p.diskAfter(raft.SaveSeq(len(p.total.Saves)))
}

// storedLog is a log in memory or on a disk.
type storedLog struct {
	snapshotIndex raft.Index
	snapshotTerm  raft.Term // 0 if it is unknown
	entries       []raft.Entry
}

// logInMemory returns the log that Inspect shows. If it shows neither entries nor their first index, the saves stand
// in for it, so that an incomplete Inspect is not reported as a loss of entries.
func (p *Probe) logInMemory() storedLog {
	st := p.Status()
	switch {
	case len(st.Log) > 0:
		return storedLog{snapshotIndex: max(st.Log[0].Index, 1) - 1, entries: st.Log}
	case st.First > 1:
		return storedLog{snapshotIndex: st.First - 1}
	}
	return logOnDisk(p.diskAfter(raft.SaveSeq(len(p.total.Saves))))
}

// LastIndex returns the index at which the node's log ends. It does not need Status.First.
func (p *Probe) LastIndex() raft.Index { return p.logInMemory().last() }

func logOnDisk(disk raft.Start) storedLog {
	if disk.Snapshot == nil {
		return storedLog{entries: disk.Log}
	}
	return storedLog{disk.Snapshot.Index, disk.Snapshot.Term, disk.Log}
}

// sharedWith returns the index up to which the log equals another one, which has no snapshot.
func (l storedLog) sharedWith(other []raft.Entry) raft.Index {
	has := func(index raft.Index, term raft.Term) bool {
		return slices.ContainsFunc(other, func(e raft.Entry) bool { return e.Index == index && e.Term == term })
	}
	if l.snapshotTerm != 0 && !has(l.snapshotIndex, l.snapshotTerm) {
		return 0
	}
	shared := l.snapshotIndex
	for _, e := range l.entries {
		if e.Index == shared+1 && has(e.Index, e.Term) {
			shared++
		}
	}
	return shared
}

func (l storedLog) last() raft.Index {
	if n := len(l.entries); n > 0 {
		return l.entries[n-1].Index
	}
	return l.snapshotIndex
}

func (l storedLog) isPrefixOf(other []raft.Entry) bool { return l.sharedWith(other) == l.last() }

func (l storedLog) String() string {
	text := describeEntries(l.entries)
	if l.snapshotTerm != 0 {
		return fmt.Sprintf("a snapshot up to index %d of term %d, and %s", l.snapshotIndex, l.snapshotTerm, text)
	}
	return text
}

// ExpectOnlyDurableCommits fails in the situation of m if a leader has told its service or a follower that an entry
// is committed which its own disk lacks. The caller makes sure that a majority needs this copy.
func (p *Probe) ExpectOnlyDurableCommits(m Mismatch) {
	var announced raft.Index
	for _, a := range p.total.Applies {
		if n := len(a.Entries); n > 0 && a.After <= p.durable {
			announced = max(announced, a.Entries[n-1].Index)
		}
	}
	for _, s := range p.total.Sends {
		if request, ok := s.Msg.(*raft.AppendEntries); ok && !p.Waits(s) {
			announced = max(announced, request.Commit)
		}
	}
	durable := logOnDisk(p.diskAfter(p.durable)).sharedWith(p.Status().Log)
	m.Require(announced <= durable, fmt.Sprintf("no commit beyond index %d, where its disk ends", durable), fmt.Sprintf("a commit of index %d", announced))
}
