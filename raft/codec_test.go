package raft_test

import (
	"bytes"
	"errors"
	"math"
	"reflect"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// samples has each message in plain, empty and extreme form.
func samples() []raft.Message {
	const most = math.MaxUint64
	return []raft.Message{
		&raft.RequestVote{},
		&raft.RequestVote{Term: 3, LastIndex: 300, LastTerm: 2},
		&raft.RequestVote{Term: most, LastIndex: most, LastTerm: most},
		&raft.RequestVoteReply{},
		&raft.RequestVoteReply{Term: 127, Granted: true},
		&raft.RequestVoteReply{Term: 128},
		&raft.AppendEntries{},
		&raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Commit: 1, Entries: []raft.Entry{
			{Term: 1, Index: 2, Kind: raft.EntryNoOp},
			{Term: 2, Index: 3, Data: []byte("x")},
			{Term: 2, Index: 4, Data: bytes.Repeat([]byte{0xff}, 300)},
		}},
		&raft.AppendEntries{Term: most, PrevIndex: most, PrevTerm: most, Commit: most, Round: most,
			Entries: []raft.Entry{{Term: most, Index: most}}},
		&raft.AppendEntriesReply{},
		&raft.AppendEntriesReply{Term: 7, Success: true, Index: 12},
		&raft.AppendEntriesReply{Term: most, Index: most, ConflictTerm: most, ConflictIndex: most, Round: most},
		&raft.PreVote{},
		&raft.PreVote{Term: most, LastIndex: most, LastTerm: most},
		&raft.PreVoteReply{},
		&raft.PreVoteReply{Term: 4, Asked: 3, Granted: true},
		&raft.RequestVote{Term: 3, LastIndex: 300, LastTerm: 2, Transfer: true},
		&raft.InstallSnapshot{},
		&raft.InstallSnapshot{Term: 3, LastIndex: 300, LastTerm: 2, Config: raft.Config{Voters: []raft.ID{1, 2, 65535}, Outgoing: []raft.ID{1}, Learners: []raft.ID{7, 300}}, Size: 1000, Offset: 997, Data: []byte("end")},
		&raft.InstallSnapshot{Term: most, LastIndex: most, LastTerm: most, Size: most, Offset: most},
		&raft.InstallSnapshotReply{},
		&raft.InstallSnapshotReply{Term: most, LastIndex: most, Offset: most, Have: most},
		&raft.TimeoutNow{},
		&raft.TimeoutNow{Term: most},
	}
}

func TestEncodingRoundTrip(t *testing.T) {
	for _, m := range samples() {
		t.Run(m.Kind().String(), func(t *testing.T) {
			b := m.AppendTo(nil)
			got, err := raft.DecodeMessage(b)
			if err != nil {
				t.Fatalf("decoding %+v: %v", m, err)
			}
			expect.DeepEqual(t, "decoded message", got, m)
			expect.Equal(t, "decoded Kind()", got.Kind(), m.Kind())
			expect.Equal(t, "decoded MessageTerm()", got.MessageTerm(), m.MessageTerm())
		})
	}
}

func TestAppendToKeepsThePrefix(t *testing.T) {
	for _, m := range samples() {
		b := m.AppendTo([]byte("before"))
		expect.DeepEqual(t, m.Kind().String()+`: AppendTo("before")`, b, append([]byte("before"), m.AppendTo(nil)...))
	}
}

func TestADecodedMessageSharesNoMemoryWithItsBytes(t *testing.T) {
	m := &raft.AppendEntries{Entries: []raft.Entry{{Term: 1, Index: 1, Data: []byte("keep")}}}
	b := m.AppendTo(nil)
	got, err := raft.DecodeMessage(b)
	if err != nil {
		t.Fatalf("decoding %+v: %v", m, err)
	}
	clear(b)
	expect.DeepEqual[raft.Message](t, "message after its bytes were cleared", got, m)
}

func TestATruncatedMessageIsRefused(t *testing.T) {
	for _, m := range samples() {
		t.Run(m.Kind().String(), func(t *testing.T) {
			b := m.AppendTo(nil)
			for n := range b {
				if got, err := raft.DecodeMessage(b[:n]); err == nil {
					t.Fatalf("the first %d of %d bytes of %+v were decoded as %+v, want an error", n, len(b), m, got)
				}
			}
		})
	}
}

func TestAnErrorNamesTheFieldAndTheOffset(t *testing.T) {
	for _, c := range []struct {
		name, in, want string
	}{
		{"nothing", "", "kind at byte 0"},
		{"unknown kind", "\x7f", "kind at byte 0: 127 is not a known kind"},
		{"kind 0", "\x00", "kind at byte 0: 0 is not a known kind"},
		{"no last term", "\x01\x01\x01", "last term at byte 3"},
		{"a boolean of 2", "\x02\x01\x02", "granted at byte 2: is neither 0 nor 1"},
		{"a long number", "\x02\x80\x00\x01", "term at byte 1: is not in its shortest encoding"},
		{"a number over 64 bits", "\x02\xff\xff\xff\xff\xff\xff\xff\xff\xff\x7f\x01", "term at byte 1: does not fit"},
		{"left over", "\x02\x01\x01zz", "end at byte 3: unread bytes: 2"},
		{"too many entries", "\x03\x01\x01\x01\x01\x00\x7f\x00", "number of entries at byte 6: is more than"},
		{"an entry of unknown kind", "\x03\x01\x01\x01\x01\x00\x01\x01\x01\x05\x00", "entry's kind at byte 9: 5 is not a known kind"},
		{"data that is longer than the message", "\x03\x01\x01\x01\x01\x00\x01\x01\x01\x00\x05a", "entry's length at byte 10: is more than"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, err := raft.DecodeMessage([]byte(c.in))
			if err == nil {
				t.Errorf("DecodeMessage(%q) = %+v, want the error %q", c.in, got, c.want)
			} else if !strings.Contains(err.Error(), c.want) {
				t.Errorf("DecodeMessage(%q): the error is %q, want %q in it", c.in, err, c.want)
			}
		})
	}
}

func FuzzDecodeMessage(f *testing.F) {
	for _, m := range samples() {
		f.Add(m.AppendTo(nil))
	}
	f.Add([]byte("\x02\x80\x00\x01"))
	f.Fuzz(func(t *testing.T, b []byte) {
		m, err := raft.DecodeMessage(b)
		if err != nil {
			if m != nil {
				t.Fatalf("decoding %x failed but returned %+v, want nil", b, m)
			}
			if errors.Unwrap(err) == nil && !strings.HasPrefix(err.Error(), "message: ") {
				t.Fatalf("decoding %x: got the error %q, want the prefix \"message: \"", b, err)
			}
			return
		}
		again := m.AppendTo(nil)
		if !bytes.Equal(again, b) {
			t.Fatalf("%x was read as %+v, which is written as %x; want the same bytes", b, m, again)
		}
		if back, err := raft.DecodeMessage(again); err != nil || !reflect.DeepEqual(back, m) {
			t.Fatalf("%+v came back as %+v, error %v; want the same value", m, back, err)
		}
	})
}
