package cluster

import (
	"bytes"
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/raft"
)

// Overwrite is a save that replaced or removed entries on a server's disk.
type Overwrite struct {
	Event netsim.EventID
	From  raft.Index // index of the first such entry
}

// overwrites records the entries that one server has replaced or removed on its disk.
type overwrites struct {
	entries overwritten
	last    Overwrite // the last save that added to entries, or zero
}

// record notes what sv overwrites. Call it before sv is stored on d.
func (o *overwrites) record(event netsim.EventID, d *disk, sv *raft.Save) {
	if onlyAppends := sv.Snapshot == nil && sv.From > d.last(); onlyAppends {
		return
	}
	list, from := o.entries.after(d, sv)
	o.entries = list
	if from > 0 {
		o.last = Overwrite{Event: event, From: from}
	}
}

func (o *overwrites) dropAfter(index raft.Index) {
	kept, _ := o.entries.find(index + 1)
	o.entries = o.entries[:kept]
	if o.last.From > index {
		o.last = Overwrite{}
	}
}

// overwritten lists the entries that a server replaced or removed, in index order. Clones share it, so it is copied on
// write.
type overwritten []raft.Entry

// overwrittenKept bounds the list; it keeps the highest indices.
const overwrittenKept = 1024

// after returns the list updated for sv, and the first index that sv overwrites, or 0. sv must not have been stored on
// d yet.
func (o overwritten) after(d *disk, sv *raft.Save) (list overwritten, from raft.Index) {
	for i := sv.From; i > 0 && i <= d.last(); i++ {
		old := d.entry(i)
		if old == nil {
			continue
		}
		k := int(i - sv.From)
		rewritten := k < len(sv.Entries) && sv.Entries[k].Term == old.Term && bytes.Equal(sv.Entries[k].Data, old.Data)
		if rewritten {
			continue
		}
		if from == 0 {
			o, from = slices.Clone(o), i
		}
		if at, found := o.find(i); found {
			o[at] = *old
		} else {
			o = slices.Insert(o, at, *old)
		}
	}

	if sv.Snapshot != nil {
		at, _ := o.find(sv.Snapshot.Index + 1)
		o = o[at:]
	}
	return o[max(len(o)-overwrittenKept, 0):], from
}

func (o overwritten) find(index raft.Index) (at int, found bool) {
	return slices.BinarySearchFunc(o, index, func(e raft.Entry, i raft.Index) int { return cmp.Compare(e.Index, i) })
}

// overwriting returns the entries at the end of d that pending saves will replace or remove. st holds the in-memory
// log.
func overwriting(d *disk, pending []raft.Save, st *raft.Status) (list []raft.Entry) {
	from := d.last() + 1
	for i := range pending {
		if pending[i].From > 0 {
			from = min(from, pending[i].From)
		}
	}
	from = max(from, d.base()+1, st.FirstIndex())

	for i := d.last(); i >= from && len(list) < overwrittenKept; i-- {
		old := d.entry(i)
		if own := st.Entry(i); own != nil && own.Term == old.Term {
			break
		}
		list = append(list, *old)
	}
	slices.Reverse(list)
	return list
}
