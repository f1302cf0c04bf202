package raft

import (
	"encoding/binary"
	"fmt"
)

// An encoded message is a kind byte followed by the fields in declaration order. Numbers are minimal unsigned varints,
// booleans are 0 or 1, and byte strings and lists are length-prefixed. The encoding is canonical: each value has
// exactly one, so messages can be compared by their digests.

// AppendTo appends the canonical encoding.
func (m *RequestVote) AppendTo(b []byte) []byte {
	b = append(b, byte(KindRequestVote))
	b = binary.AppendUvarint(b, uint64(m.Term))
	b = binary.AppendUvarint(b, uint64(m.LastIndex))
	b = binary.AppendUvarint(b, uint64(m.LastTerm))
	return appendBool(b, m.Transfer)
}

// AppendTo appends the canonical encoding.
func (m *RequestVoteReply) AppendTo(b []byte) []byte {
	b = append(b, byte(KindRequestVoteReply))
	b = binary.AppendUvarint(b, uint64(m.Term))
	return appendBool(b, m.Granted)
}

// AppendTo appends the canonical encoding.
func (m *AppendEntries) AppendTo(b []byte) []byte {
	b = append(b, byte(KindAppendEntries))
	b = binary.AppendUvarint(b, uint64(m.Term))
	b = binary.AppendUvarint(b, uint64(m.PrevIndex))
	b = binary.AppendUvarint(b, uint64(m.PrevTerm))
	b = binary.AppendUvarint(b, uint64(m.Commit))
	b = binary.AppendUvarint(b, m.Round)
	b = binary.AppendUvarint(b, uint64(len(m.Entries)))
	for i := range m.Entries {
		b = m.Entries[i].AppendTo(b)
	}
	return b
}

// AppendTo appends the canonical encoding.
func (m *AppendEntriesReply) AppendTo(b []byte) []byte {
	b = append(b, byte(KindAppendEntriesReply))
	b = binary.AppendUvarint(b, uint64(m.Term))
	b = appendBool(b, m.Success)
	b = binary.AppendUvarint(b, uint64(m.Index))
	b = binary.AppendUvarint(b, uint64(m.ConflictTerm))
	b = binary.AppendUvarint(b, uint64(m.ConflictIndex))
	return binary.AppendUvarint(b, m.Round)
}

// AppendTo appends the canonical encoding.
func (m *PreVote) AppendTo(b []byte) []byte {
	b = append(b, byte(KindPreVote))
	b = binary.AppendUvarint(b, uint64(m.Term))
	b = binary.AppendUvarint(b, uint64(m.LastIndex))
	return binary.AppendUvarint(b, uint64(m.LastTerm))
}

// AppendTo appends the canonical encoding.
func (m *PreVoteReply) AppendTo(b []byte) []byte {
	b = append(b, byte(KindPreVoteReply))
	b = binary.AppendUvarint(b, uint64(m.Term))
	b = binary.AppendUvarint(b, uint64(m.Asked))
	return appendBool(b, m.Granted)
}

// AppendTo appends the canonical encoding.
func (m *TimeoutNow) AppendTo(b []byte) []byte {
	return binary.AppendUvarint(append(b, byte(KindTimeoutNow)), uint64(m.Term))
}

// AppendTo appends the canonical encoding.
func (m *InstallSnapshot) AppendTo(b []byte) []byte {
	b = append(b, byte(KindInstallSnapshot))
	b = binary.AppendUvarint(b, uint64(m.Term))
	b = binary.AppendUvarint(b, uint64(m.LastIndex))
	b = binary.AppendUvarint(b, uint64(m.LastTerm))
	b = m.Config.AppendTo(b)
	b = binary.AppendUvarint(b, m.Size)
	b = binary.AppendUvarint(b, m.Offset)
	b = binary.AppendUvarint(b, uint64(len(m.Data)))
	return append(b, m.Data...)
}

// AppendTo appends the canonical encoding.
func (m *InstallSnapshotReply) AppendTo(b []byte) []byte {
	b = append(b, byte(KindInstallSnapshotReply))
	b = binary.AppendUvarint(b, uint64(m.Term))
	b = binary.AppendUvarint(b, uint64(m.LastIndex))
	b = binary.AppendUvarint(b, m.Offset)
	return binary.AppendUvarint(b, m.Have)
}

func appendBool(b []byte, v bool) []byte {
	if v {
		return append(b, 1)
	}
	return append(b, 0)
}

// DecodeMessage decodes the output of [Message.AppendTo]. Any other input, including trailing bytes and overlong
// varints, yields an error that names the bad field and its offset. The message doesn't alias b, and occupies less than
// 32 times as much memory.
func DecodeMessage(b []byte) (Message, error) {
	d := decoder{typeName: "message", buf: b}
	var m Message
	switch kind := MessageKind(d.byte("kind")); kind {
	case KindRequestVote:
		m = &RequestVote{
			Term:      Term(d.uvarint("term")),
			LastIndex: Index(d.uvarint("last index")),
			LastTerm:  Term(d.uvarint("last term")),
			Transfer:  d.bool("transfer"),
		}
	case KindRequestVoteReply:
		m = &RequestVoteReply{Term: Term(d.uvarint("term")), Granted: d.bool("granted")}
	case KindAppendEntries:
		a := &AppendEntries{
			Term:      Term(d.uvarint("term")),
			PrevIndex: Index(d.uvarint("previous index")),
			PrevTerm:  Term(d.uvarint("previous term")),
			Commit:    Index(d.uvarint("commit index")),
			Round:     d.uvarint("round"),
		}
		n := d.uvarint("number of entries")
		// Reject an impossible count before allocating. Each entry takes at least four bytes.
		if d.err == nil && n > uint64(len(d.buf)-d.offset)/4 {
			d.tooLong("number of entries", "is")
		}
		if d.err == nil && n > 0 {
			a.Entries = make([]Entry, 0, n)
		}
		for i := uint64(0); i < n && d.err == nil; i++ {
			a.Entries = append(a.Entries, d.entry())
		}
		m = a
	case KindAppendEntriesReply:
		m = &AppendEntriesReply{
			Term:          Term(d.uvarint("term")),
			Success:       d.bool("success"),
			Index:         Index(d.uvarint("index")),
			ConflictTerm:  Term(d.uvarint("conflict term")),
			ConflictIndex: Index(d.uvarint("conflict index")),
			Round:         d.uvarint("round"),
		}
	case KindPreVote:
		m = &PreVote{
			Term:      Term(d.uvarint("term")),
			LastIndex: Index(d.uvarint("last index")),
			LastTerm:  Term(d.uvarint("last term")),
		}
	case KindPreVoteReply:
		m = &PreVoteReply{
			Term:    Term(d.uvarint("term")),
			Asked:   Term(d.uvarint("asked term")),
			Granted: d.bool("granted"),
		}
	case KindTimeoutNow:
		m = &TimeoutNow{Term: Term(d.uvarint("term"))}
	case KindInstallSnapshot:
		m = &InstallSnapshot{
			Term:      Term(d.uvarint("term")),
			LastIndex: Index(d.uvarint("last index")),
			LastTerm:  Term(d.uvarint("last term")),
			Config:    d.config(),
			Size:      d.uvarint("size"),
			Offset:    d.uvarint("offset"),
			Data:      d.bytes("data"),
		}
	case KindInstallSnapshotReply:
		m = &InstallSnapshotReply{
			Term:      Term(d.uvarint("term")),
			LastIndex: Index(d.uvarint("last index")),
			Offset:    d.uvarint("offset"),
			Have:      d.uvarint("bytes held"),
		}
	default:
		d.fail("kind", fmt.Sprintf("%d is not a known kind", uint8(kind)))
	}
	d.end()
	if d.err != nil {
		return nil, d.err
	}
	return m, nil
}
