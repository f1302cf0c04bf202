package raft

import (
	"encoding/binary"
	"fmt"
)

// The parts of a [Save] follow the same encoding rules as messages; see codec.go.

// AppendTo appends the canonical encoding, which [DecodeEntry] decodes.
func (e *Entry) AppendTo(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(e.Term))
	b = binary.AppendUvarint(b, uint64(e.Index))
	b = append(b, byte(e.Kind))
	b = binary.AppendUvarint(b, uint64(len(e.Data)))
	return append(b, e.Data...)
}

// DecodeEntry decodes the output of [Entry.AppendTo]. Any other input yields an error that names the bad field and its
// offset. The entry doesn't alias b.
func DecodeEntry(b []byte) (Entry, error) {
	d := decoder{typeName: "entry", buf: b}
	e := d.entry()
	d.end()
	if d.err != nil {
		return Entry{}, d.err
	}
	return e, nil
}

func (d *decoder) entry() Entry {
	e := Entry{Term: Term(d.uvarint("entry's term")), Index: Index(d.uvarint("entry's index"))}
	e.Kind = EntryKind(d.byte("entry's kind"))
	if e.Kind > EntryConfig {
		d.fail("entry's kind", fmt.Sprintf("%d is not a known kind", uint8(e.Kind)))
	}
	e.Data = d.bytes("entry's length")
	return e
}

// AppendTo appends the canonical encoding, which [DecodeSnapshot] decodes.
func (s *Snapshot) AppendTo(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(s.Index))
	b = binary.AppendUvarint(b, uint64(s.Term))
	b = s.Config.AppendTo(b)
	b = binary.AppendUvarint(b, uint64(len(s.Data)))
	return append(b, s.Data...)
}

// DecodeSnapshot decodes the output of [Snapshot.AppendTo]. It reports errors like [DecodeEntry].
func DecodeSnapshot(b []byte) (Snapshot, error) {
	d := decoder{typeName: "snapshot", buf: b}
	s := Snapshot{
		Index:  Index(d.uvarint("index")),
		Term:   Term(d.uvarint("term")),
		Config: d.config(),
		Data:   d.bytes("length"),
	}
	d.end()
	if d.err != nil {
		return Snapshot{}, d.err
	}
	return s, nil
}

// AppendTo appends the canonical encoding, which [DecodeHardState] decodes.
func (s *HardState) AppendTo(b []byte) []byte {
	b = binary.AppendUvarint(b, uint64(s.Term))
	return binary.AppendUvarint(b, uint64(s.Vote))
}

// DecodeHardState decodes the output of [HardState.AppendTo]. It reports errors like [DecodeEntry].
func DecodeHardState(b []byte) (HardState, error) {
	d := decoder{typeName: "hard state", buf: b}
	s := HardState{Term: Term(d.uvarint("term")), Vote: d.id("vote")}
	d.end()
	if d.err != nil {
		return HardState{}, d.err
	}
	return s, nil
}
