package server

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"reflect"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// newLimitedRig starts a server with a log limit in bytes.
func newLimitedRig(t *testing.T, limit int, off ...string) *rig {
	r := &rig{t: t, s: New()}
	r.step(&kv.ServerStart{ID: 1, LogLimit: limit, Without: off})
	return r
}

// fill applies n Appends of c1 to key x, starting at index and sequence number from. It
// returns the requested compactions.
func (r *rig) fill(from, n int) []raft.Compact {
	var all []raft.Compact
	for i := from; i < from+n; i++ {
		out := r.apply(entry(raft.Index(i), 1, command(1, uint64(i), app("x", "."))))
		all = append(all, out.Compacts...)
	}
	return all
}

func TestTheLogIsCompactedAtItsLimit(t *testing.T) {
	r := newLimitedRig(t, 100)
	e := entry(1, 1, command(1, 1, app("x", ".")))
	each := e.Size()
	got := r.fill(1, 40)
	every := (100 + each - 1) / each
	if len(got) != 40/every {
		t.Fatalf("%d compactions of 40 entries of %d bytes with a 100-byte limit, want %d", len(got), each, 40/every)
	}
	for k, c := range got {
		if c.Index != raft.Index((k+1)*every) {
			t.Errorf("compaction %d is at index %d, want %d", k, c.Index, (k+1)*every)
		}
	}
	st := r.status()
	expect.Equal(t, "log limit", st.LogLimit, 100)
	expect.Equal(t, "log bytes since the last compaction", st.LogBytes, each*(40%every))
	if got := newLimitedRig(t, each).fill(1, 1); len(got) != 1 {
		t.Errorf("%d compactions exactly at the limit, want 1", len(got))
	}
	if got := newRig(t).step(&kv.Applied{Entries: []raft.Entry{e}}).Compacts; len(got) != 0 {
		t.Errorf("without a limit: got compactions %+v, want none", got)
	}
}

func TestRestoredServerBehavesLikeTheOriginal(t *testing.T) {
	a := newLimitedRig(t, 100)
	c := a.fill(1, 30)
	if len(c) == 0 {
		t.Fatal("30 entries caused no compaction with a 100-byte limit, want at least one")
	}
	last := c[len(c)-1]
	b := newLimitedRig(t, 100)
	b.fill(1, 3)
	b.restore(last.Index, last.State)
	b.wantValue("x", strings.Repeat(".", int(last.Index)))
	st := b.status()
	expect.Equal(t, "after the restore: Status.Applied", st.Applied, last.Index)
	if len(st.Sessions) != 1 {
		t.Fatalf("after the restore: sessions: got %+v, want exactly 1", st.Sessions)
	}
	expect.Equal(t, "after the restore: session's Seq", st.Sessions[0].Seq, uint64(last.Index))
	expect.Equal(t, "after the restore: log bytes", st.LogBytes, 0)
	// From here on, both servers apply the same entries. The restored server must not
	// write to the snapshot's memory.
	before := bytes.Clone(last.State)
	want := a.status().Applied
	for i := int(last.Index) + 1; i <= int(want); i++ {
		b.fill(i, 1)
	}
	x, y := a.fill(int(want)+1, 20), b.fill(int(want)+1, 20)
	if len(x) == 0 {
		t.Fatal("20 more entries caused no compaction, want at least one")
	}
	expect.DeepEqual(t, "restored server's later compactions", y, x)
	expect.DeepEqual(t, "snapshot's bytes after later writes", last.State, before)
	b.wantState("the restored server after the same entries as the original", a.state())
}

func TestDeduplicationSurvivesASnapshot(t *testing.T) {
	again := func(want string, off ...string) {
		a, b := newLimitedRig(t, 1, off...), newRig(t, off...)
		state := a.apply(entry(1, 1, command(1, 7, app("x", "a")))).Compacts[0].State
		b.restore(1, state)
		b.apply(entry(2, 1, command(1, 7, app("x", "a"))))
		expect.Equal(t, fmt.Sprintf("with the rules %v off: x after a restore and a repeated Append", off), b.value("x"), want)
	}
	again("a")
	again("aa", "sessions-in-snapshot")
}

func TestWaiterCoveredByASnapshotGetsALostReply(t *testing.T) {
	a := newLimitedRig(t, 1)
	a.fill(1, 5)
	state := a.apply(entry(6, 1, command(1, 6, app("x", ".")))).Compacts[0].State
	b := newRig(t)
	b.accept(command(2, 1, put("y", "1")), 6, 1)
	b.accept(command(3, 1, put("z", "1")), 9, 1)
	got := replies(b.restore(6, state))
	b.wantReplies("after the snapshot", got, kv.Reply{Client: 2, Seq: 1, Status: kv.Lost})
	st := b.status()
	if len(st.Waiting) != 1 {
		t.Fatalf("waiters after a snapshot at index 6: got %+v, want only the one for index 9", st.Waiting)
	}
	expect.Equal(t, "remaining waiter's index", st.Waiting[0].Index, 9)
}

// sealed returns a snapshot with a correct checksum.
func sealed(body string) []byte {
	return binary.LittleEndian.AppendUint32([]byte(body), crc32.ChecksumIEEE([]byte(body)))
}

func TestADamagedSnapshotIsRefusedWithAReason(t *testing.T) {
	a := newLimitedRig(t, 1)
	good := a.apply(entry(1, 1, command(1, 7, app("x", "abc")))).Compacts[0].State
	for i := range len(good) * 8 {
		bad := bytes.Clone(good)
		bad[i/8] ^= 1 << (i % 8)
		if _, _, err := readSnapshot(bad); err == nil {
			t.Fatalf("a snapshot with bit %v flipped is accepted, want an error", i)
		}
	}
	for n := range good {
		if _, _, err := readSnapshot(good[:n]); err == nil {
			t.Errorf("a snapshot cut to %v bytes is accepted, want an error", n)
		}
	}
	for _, tc := range []struct{ name, body, want string }{
		{"another format", "\x05\x00\x00", "format 5"},
		{"format zero", "\x00\x00\x00", "format 0"},
		{"only a checksum", "", "4 bytes are too few"},
		{"answer twice", "\x02\x00\x01\x07\x09\x01\x01\x01\x03\x02\x04\x01\x04\x01", "out of order"},
		{"answers cut short before a nonce and results", "\x04\x00\x01\x07\x09\x01\x01\x01\x03\x05", "can hold"},
		{"sessions out of order", "\x01\x00\x02\x02\x01\x01\x01\x01\x01", "session 1 follows session 2"},
		{"results without a swap", "\x04\x00\x01\x01\x01\x01\x01\x00\x00\x00\x00\x00", "short form"},
		{"no result", "\x04\x00\x01\x01\x01\x01\x01\x00\x00\x00\x00", "results of session 1"},
		{"unknown result", "\x04\x00\x01\x01\x01\x01\x01\x00\x00\x00\x00\x02", "results of session 1 are not 1 byte"},
		{"long format without need", "\x02\x00\x00", "short form"},
		{"answers cut short", "\x02\x00\x01\x07\x09\x01\x01\x01\x03\x05", "can hold"},
		{"answer below the lowest", "\x02\x00\x01\x07\x09\x01\x01\x01\x03\x01\x02\x01", "out of order"},
		{"answer above the last", "\x02\x00\x01\x07\x09\x01\x01\x01\x03\x01\x09\x01", "out of order"},
		{"no number of keys", "\x01", "number of keys"},
		{"too many keys", "\x01\x7f\x00", "127 keys"},
		{"huge number of keys", "\x01\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01", "can hold"},
		{"key cut short", "\x01\x01\x05x", "key 1 of 1 is cut short"},
		{"value cut short", "\x01\x01\x01x\x05y", "the value of key \"x\" is cut short"},
		{"keys twice", "\x01\x02\x01x\x00\x01x\x00\x00", "increasing order"},
		{"session cut short", "\x01\x00\x01\x01\x80\x80", "session 1 of 1 is not 3 canonical numbers"},
		{"too many sessions", "\x01\x00\x7f", "127 sessions"},
		{"nonce cut short", "\x03\x00\x01\x01\x01\x01\x01\x00\x00\x00\x05n", "nonce of session 1"},
		{"answer without an index", "\x02\x00\x01\x07\x09\x01\x01\x01\x03\x01\x04\x80", "two canonical numbers"},
		{"sessions twice", "\x01\x00\x02\x01\x01\x01\x01\x01\x01", "increasing order"},
		{"large client", "\x01\x00\x01\x80\x80\x80\x80\x10\x01\x01", "32 bits"},
		{"trailing byte", "\x01\x00\x00\x00", "unread bytes: 1"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, _, err := readSnapshot(sealed(tc.body))
			expect.Contains(t, fmt.Sprintf("error from reading the snapshot %q", tc.body), fmt.Sprint(err), tc.want)
		})
	}
	b := newLimitedRig(t, 100)
	b.fill(1, 3)
	before := b.state()
	out := b.step(&kv.Restored{Index: 9, State: good[1:]})
	if out.Refused == "" {
		t.Error("the server restored a damaged snapshot, want a refusal")
	}
	b.wantReplies("after refusing a damaged snapshot", replies(out))
	b.wantState("after refusing a damaged snapshot", before)
}

// FuzzSnapshot checks that the server refuses all input except the canonical encoding of
// a state.
func FuzzSnapshot(f *testing.F) {
	m := New().(*machine)
	f.Add(m.appendSnapshot(nil), false)
	m.store.Put([]byte("x"), []byte("abc"))
	m.store.Put([]byte("y"), nil)
	m.sessions.record(raft.RuleSet{}, &decodedCommand{client: 3, seq: 300}, savedResult{seq: 300, index: 400})
	f.Add(m.appendSnapshot(nil), false)
	for _, seq := range []uint64{7, 9, 8, 12} {
		m.sessions.record(raft.RuleSet{}, &decodedCommand{client: 4, seq: seq, lowest: 7}, savedResult{seq: seq, index: raft.Index(seq)})
	}
	f.Add(m.appendSnapshot(nil), false)
	m.sessions.list[1].kept[1].swapped = true
	f.Add(m.appendSnapshot(nil), false)
	m.sessions = sessions{limit: 2}
	m.sessions.register(5, "nonce", 900)
	f.Add(m.appendSnapshot(nil), false)
	f.Add([]byte("\x01\x02\x01x\x00\x01y\x00\x01\x01\x01\x01"), true)
	f.Fuzz(func(t *testing.T, b []byte, seal bool) {
		if seal {
			b = sealed(string(b))
		}
		st, ss, err := readSnapshot(b)
		if err != nil {
			return
		}
		again := machine{store: st, sessions: ss}
		got := again.appendSnapshot(nil)
		// Only keys with empty values, which released servers wrote, may be missing.
		keys, _ := binary.Uvarint(b[1:])
		if int(keys) == len(st.Inspect(nil)) && !bytes.Equal(got, b) {
			t.Errorf("the snapshot %x is re-encoded as %x, want the same bytes", b, got)
		}
		if _, _, err := readSnapshot(got); err != nil {
			t.Errorf("the snapshot %x is re-encoded as %x, which can't be read: %v", b, got, err)
		}
	})
}

func TestSessionEncodingKeepsEachFieldOnItsOwn(t *testing.T) {
	for name, want := range map[string]session{
		"largest client ID":         {key: 1<<32 - 1, client: 1<<32 - 1},
		"key other than the client": {key: 2, client: 1},
		"last use":                  {key: 1, client: 1, lastUsed: 3},
		"window":                    {key: 1, client: 1, window: window{lowest: 3}},
		"nonce":                     {key: 1, client: 1, nonce: "n"},
		"swap result":               {key: 1, client: 1, last: savedResult{seq: 1, swapped: true}},
	} {
		t.Run(name, func(t *testing.T) {
			original := sessions{list: []session{want}}
			b := original.appendState(nil)
			got, _, err := readSessions(b, original.format())
			if err != nil || !reflect.DeepEqual(got, original) {
				t.Errorf("decoded sessions: got %+v with error %v, want %+v", got, err, original)
			}
			for n := range b {
				if _, _, err := readSessions(b[:n], original.format()); err == nil {
					t.Errorf("readSessions accepted the first %d of %d bytes, want an error", n, len(b))
				}
			}
		})
	}
}
