package raft_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/subtests"
	"raftarium/raft"
	"raftarium/raft/core"
)

// The tests in this file check the duties of drivers in the package documentation.

// group is a cluster of three servers without a clock: tests fire the timers. Disks take
// no time.
type group struct {
	nodes   map[raft.ID]raft.Machine
	timers  map[raft.ID][]raft.TimerKey // set, but not fired yet
	network []envelope
	sent    func(raft.Message) // observes each message, if set
	saved   func(raft.ID, *raft.Save)
}

type envelope struct {
	from, to raft.ID
	m        raft.Message
}

func newGroup(limits raft.Limits) *group {
	g := &group{nodes: map[raft.ID]raft.Machine{}, timers: map[raft.ID][]raft.TimerKey{}}
	for id := raft.ID(1); id <= 3; id++ {
		g.nodes[id] = core.New()
		g.step(id, &raft.Start{ID: id, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming, Limits: limits})
	}
	return g
}

// step hands an event to a server, carries out the effects and returns the answers.
func (g *group) step(id raft.ID, ev raft.Event) []raft.Answer {
	var out raft.Effects
	g.nodes[id].Step(ev, &out)
	for _, t := range out.Timers {
		g.timers[id] = slices.DeleteFunc(g.timers[id], func(k raft.TimerKey) bool { return k == t.Key })
		if !t.Cancel {
			g.timers[id] = append(g.timers[id], t.Key)
		}
	}
	for _, s := range out.Sends {
		if g.sent != nil {
			g.sent(s.Msg)
		}
		g.network = append(g.network, envelope{from: id, to: s.To, m: s.Msg})
	}
	answers := out.Answers
	if g.saved != nil {
		for i := range out.Saves {
			g.saved(id, &out.Saves[i])
		}
	}
	if n := len(out.Saves); n > 0 {
		answers = append(answers, g.step(id, &raft.Saved{Seq: out.Saves[n-1].Seq})...)
	}
	return answers
}

// fire fires the pending timers of a server: all of them, or those with the given keys.
func (g *group) fire(id raft.ID, keys ...raft.TimerKey) (answers []raft.Answer) {
	for _, key := range slices.Clone(g.timers[id]) {
		if i := slices.Index(g.timers[id], key); i >= 0 && (len(keys) == 0 || slices.Contains(keys, key)) {
			g.timers[id] = slices.Delete(g.timers[id], i, i+1)
			answers = append(answers, g.step(id, &raft.TimerFired{Key: key})...)
		}
	}
	return answers
}

// settle delivers messages until none is left, except those to stalled servers.
func (g *group) settle(stalled ...raft.ID) (answers []raft.Answer) {
	var waiting []envelope
	for len(g.network) > 0 {
		e := g.network[0]
		if g.network = g.network[1:]; slices.Contains(stalled, e.to) {
			waiting = append(waiting, e)
			continue
		}
		answers = append(answers, g.step(e.to, &raft.Deliver{From: e.from, Msg: e.m})...)
	}
	g.network = waiting
	return answers
}

func (g *group) elect(t *testing.T, id raft.ID, stalled ...raft.ID) {
	t.Helper()
	g.fire(id, raft.TimerElection)
	g.settle(stalled...)
	var st raft.Status
	if g.nodes[id].Inspect(&st); st.Role != raft.Leader {
		t.Fatalf("after its election, %v is a %v, want leader", id, st.Role)
	}
}

func byLease(answers []raft.Answer) bool {
	return slices.ContainsFunc(answers, func(a raft.Answer) bool { return a.Outcome == raft.Done && a.Lease })
}

// A leader stalls, and the others elect a new one and commit a write.
func TestAReadByLeaseIsStaleUnlessMessagesAndTimersGoFirst(t *testing.T) {
	read := &raft.Read{Handle: 9, Lease: true}
	stalled := func() *group {
		g := newGroup(raft.Limits{})
		g.elect(t, 1)
		g.step(1, read) // the leader measures leases from now on
		g.settle()
		if answers := g.step(1, read); !byLease(answers) {
			t.Fatalf("s1's second read got the answers %+v, want one by the lease that the first read started", answers)
		}
		for id := raft.ID(2); id <= 3; id++ {
			g.fire(id, raft.TimerStickiness)
		}
		g.elect(t, 2, 1)
		g.step(2, &raft.Propose{Proposals: []raft.Proposal{{Handle: 1, Data: []byte("new")}}})
		g.settle(1)
		return g
	}
	if g := stalled(); !byLease(g.step(1, read)) {
		t.Error("a read before any message or timer wasn't answered by lease, want the stale answer that the package doc warns of")
	}
	g := stalled()
	g.settle() // the messages
	if answers := g.step(1, read); byLease(answers) {
		t.Errorf("after the messages of the new leader, a read is answered by lease: %+v; want the lease to be over", answers)
	}
	g = stalled()
	g.network = nil // all messages are lost
	g.fire(1)
	if answers := g.step(1, read); byLease(answers) {
		t.Errorf("after all timers have fired, a read is answered by lease: %+v; want the lease to be over", answers)
	}
}

// A candidate asks for votes once its own vote is durable, and a voter replies once its vote
// is durable: an election takes both writes, one after the other.
func TestAnElectionTakesTwoDurableWrites(t *testing.T) {
	g := newGroup(raft.Limits{})
	waited := 0
	g.fire(1, raft.TimerElection)
	for len(g.network) > 0 {
		e := g.network[0]
		g.network = g.network[1:]
		var out raft.Effects
		g.nodes[e.to].Step(&raft.Deliver{From: e.from, Msg: e.m}, &out)
		for _, s := range out.Sends {
			switch s.Msg.Kind() {
			case raft.KindRequestVote, raft.KindRequestVoteReply:
				if len(out.Saves) == 0 {
					t.Fatalf("%v sends a %v without a Save, want it to save its vote first", e.to, s.Msg.Kind())
				}
				if s.After != out.Saves[0].Seq {
					t.Fatalf("%v's %v waits for Save %d, want Save %d, which holds its vote", e.to, s.Msg.Kind(), s.After, out.Saves[0].Seq)
				}
				waited++
			}
			g.network = append(g.network, envelope{from: e.to, to: s.To, m: s.Msg})
		}
	}
	expect.Equal(t, "messages that waited for a write (two vote requests and their replies)", waited, 4)
}

func TestMessagesAreNoLargerThanDocumented(t *testing.T) {
	const entryHeader, mostEntries, others = 31, 1024, 256
	full, chunks := 0, 0
	for seed := range uint64(12) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			limits := raft.Limits{Batch: 1 + r.IntN(3000), Chunk: 1 + r.IntN(500)}
			g := newGroup(limits)
			state := 0 // size of the largest snapshot
			g.sent = func(m raft.Message) {
				most := others
				switch m := m.(type) {
				case *raft.AppendEntries:
					data := 0
					for i := range m.Entries {
						data += len(m.Entries[i].Data)
					}
					if len(m.Entries) > mostEntries {
						t.Fatalf("an append has %d entries, want at most %d", len(m.Entries), mostEntries)
					}
					if len(m.Entries) > 1 && data > limits.Batch {
						t.Fatalf("an append of %d entries has %d bytes of data, want at most Limits.Batch, %d", len(m.Entries), data, limits.Batch)
					}
					if most += data + len(m.Entries)*entryHeader; data > limits.Batch/2 {
						full++
					}
				case *raft.InstallSnapshot:
					most += max(limits.Chunk, (state+63)/64)
					chunks++
				}
				if n := len(m.AppendTo(nil)); n > most {
					t.Fatalf("with the limits %+v, an encoded %v has %d bytes, want at most %d", limits, m.Kind(), n, most)
				}
			}
			g.elect(t, 1)
			for range 6 {
				// s3 stalls and misses entries, and perhaps a snapshot.
				for range r.IntN(5) {
					list := make([]raft.Proposal, 1+r.IntN(2000))
					for i := range list {
						list[i] = raft.Proposal{Handle: 1, Data: bytes.Repeat([]byte{1}, r.IntN(8)*r.IntN(8))}
					}
					list[0].Data = bytes.Repeat([]byte{1}, r.IntN(5000))
					g.step(1, &raft.Propose{Proposals: list})
					g.settle(3)
				}
				var st raft.Status
				if g.nodes[1].Inspect(&st); r.IntN(2) == 0 && st.Applied > st.Snapshot.Index {
					next := make([]byte, r.IntN(100_000))
					state = max(state, len(next))
					g.step(1, &raft.Compact{Index: st.Applied, State: next})
				}
				g.network = nil
				for range 3 {
					g.fire(1, raft.TimerHeartbeat)
					g.settle()
				}
			}
		})
	}
	if subtests.Filtered() {
		return
	}
	if full < 12 {
		t.Errorf("all seeds together sent %d appends that were over half full, want at least 12 to exercise the limit", full)
	}
	if chunks < 12 {
		t.Errorf("all seeds together sent %d snapshot chunks, want at least 12 to exercise the limit", chunks)
	}
}

// The example stores Saves and loads them again. Here leaders change while entries are in
// flight, so that logs are truncated and snapshots replace them.
func TestExampleLoadsTheSavedState(t *testing.T) {
	cuts, snapshots := 0, 0
	for seed := range uint64(10) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 2))
			g := newGroup(raft.Limits{Chunk: 100})
			files := map[raft.ID]*os.File{}
			for id := range g.nodes {
				file, err := os.Create(filepath.Join(t.TempDir(), id.String()))
				if err != nil {
					t.Fatalf("creating %v's file: %v", id, err)
				}
				defer file.Close()
				files[id] = file
			}
			last := map[raft.ID]raft.Index{}
			g.saved = func(id raft.ID, s *raft.Save) {
				if err := store(files[id], s); err != nil {
					t.Fatalf("storing %v's Save %d: %v", id, s.Seq, err)
				}
				if s.From != 0 && s.From <= last[id] {
					cuts++
				}
				if n := len(s.Entries); n > 0 {
					last[id] = s.Entries[n-1].Index
				}
				if s.Snapshot != nil {
					last[id] = max(last[id], s.Snapshot.Index)
					snapshots++
				}
			}
			stalled := raft.None
			for step := range 80 {
				if step%10 == 0 {
					stalled = raft.ID(r.IntN(4))
				}
				id := raft.ID(1 + r.IntN(3))
				switch r.IntN(6) {
				case 0:
					g.fire(1 + id%3)
					g.fire(id)
				case 1:
					g.fire(id)
				case 2:
					var st raft.Status
					if g.nodes[id].Inspect(&st); st.Applied > st.Snapshot.Index {
						g.step(id, &raft.Compact{Index: st.Applied, State: make([]byte, r.IntN(300))})
					}
				default:
					list := make([]raft.Proposal, 1+r.IntN(3))
					for i := range list {
						list[i].Data = []byte{byte(r.IntN(256))}
					}
					g.step(id, &raft.Propose{Proposals: list})
				}
				if g.settle(stalled); r.IntN(2) == 0 {
					g.network = nil
				}
			}
			for id, file := range files {
				g.fire(id, raft.TimerHeartbeat) // a leader writes its latest entries with the next message
				var start raft.Start
				if err := load(file, &start); err != nil {
					t.Fatalf("loading %v's file: %v", id, err)
				}
				var want raft.Status
				g.nodes[id].Inspect(&want)
				snapshot := raft.SnapshotStatus{}
				if s := start.Snapshot; s != nil {
					snapshot = raft.SnapshotStatus{Index: s.Index, Term: s.Term, Size: len(s.Data)}
				}
				expect.Equal(t, id.String()+"'s loaded state", start.State, raft.HardState{Term: want.Term, Vote: want.Vote})
				expect.Equal(t, id.String()+"'s loaded snapshot", snapshot, want.Snapshot)
				if !slices.EqualFunc(start.Log, want.Log, func(a, b raft.Entry) bool { return bytes.Equal(a.AppendTo(nil), b.AppendTo(nil)) }) {
					t.Fatalf("%v's loaded log differs from its log in memory:\n got %+v\nwant %+v", id, start.Log, want.Log)
				}
			}
		})
	}
	if subtests.Filtered() {
		return
	}
	if cuts < 5 {
		t.Errorf("all seeds together truncated a log %d times, want at least 5 to exercise loading", cuts)
	}
	if snapshots < 25 {
		t.Errorf("all seeds together stored %d snapshots, want at least 25 to exercise loading", snapshots)
	}
}
