package modelcheck

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// disk is the part of a server that survives a crash. Copies of a disk share its slices, so nothing modifies them.
type disk struct {
	state    raft.HardState
	snapshot *raft.Snapshot
	log      []raft.Entry // the entries after the snapshot
	extra    []byte
}

// write carries out a save, as [raft.Save] specifies.
func (d *disk) write(save raft.Save) {
	d.state = save.State
	d.extra = save.Extra
	d.log = slices.Clone(d.log)
	if save.Snapshot != nil {
		d.snapshot = save.Snapshot
		d.log = slices.DeleteFunc(d.log, func(e raft.Entry) bool { return e.Index <= save.Snapshot.Index })
	}
	if save.From > 0 {
		d.log = slices.DeleteFunc(d.log, func(e raft.Entry) bool { return e.Index >= save.From })
		d.log = append(d.log, save.Entries...)
	}
}

func (d *disk) terms() logTerms {
	if d.snapshot == nil {
		return newLogTerms(0, 0, d.log)
	}
	return newLogTerms(d.snapshot.Index, d.snapshot.Term, d.log)
}

// diskSummary holds the parts of a disk that decide an election after a crash.
type diskSummary struct {
	log    logTerms
	config raft.Config // the latest
}

func (d *disk) summary() diskSummary {
	config := firstConfig
	if d.snapshot != nil {
		config = d.snapshot.Config
	}
	return diskSummary{d.terms(), latestConfig(config, d.log)}
}

func (d *disk) appendTo(b []byte) []byte {
	b = fmt.Appendf(d.state.AppendTo(b), "%x;", d.extra)
	return appendLog(b, d.snapshot, d.log)
}

// appendLog encodes an optional snapshot and a list of entries.
func appendLog(b []byte, snapshot *raft.Snapshot, entries []raft.Entry) []byte {
	if snapshot != nil {
		b = snapshot.AppendTo(append(b, 's'))
	}
	for _, e := range entries {
		b = e.AppendTo(append(b, 'e'))
	}
	return append(b, ';')
}

// logTerms is a log without its commands. The index and the term identify an entry, because log matching is checked
// separately.
type logTerms struct {
	base  raft.Index // the snapshot's last index, or 0
	terms string     // byte i is the term at index base+i; a string keeps facts comparable
}

func newLogTerms(base raft.Index, baseTerm raft.Term, entries []raft.Entry) logTerms {
	terms := []byte{byte(baseTerm)}
	for _, e := range entries {
		terms = append(terms, byte(e.Term))
	}
	return logTerms{base, string(terms)}
}

func termsInMemory(st *raft.Status) logTerms {
	return newLogTerms(st.Snapshot.Index, st.Snapshot.Term, st.Log)
}

func (l logTerms) last() raft.Index { return l.base + raft.Index(len(l.terms)) - 1 }

func (l logTerms) term(i raft.Index) raft.Term { return raft.Term(l.terms[i-l.base]) }

// holds reports whether the log contains e. A snapshot's entries count as stored; only its last term can be compared.
func (l logTerms) holds(e entry) bool {
	if e.index < l.base {
		return true
	}
	return e.index <= l.last() && l.term(e.index) == e.term
}

// isAsUpToDateAs compares two logs as a voter does (§5.4.1).
func (l logTerms) isAsUpToDateAs(other logTerms) bool {
	if own, theirs := l.term(l.last()), other.term(other.last()); own != theirs {
		return own > theirs
	}
	return l.last() >= other.last()
}

// String lists the terms, after a dot for each entry that the snapshot covers.
func (l logTerms) String() string {
	return fmt.Sprint(strings.Repeat(".", int(l.base)), []byte(l.terms[1:]))
}
