package core_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// Section 7: log compaction.

// followerWithCommits returns a server that stores and has applied count entries of term 1.
func followerWithCommits(b *bench, count int) *node {
	n := b.nodes[0]
	var terms []raft.Term
	for range count {
		terms = append(terms, 1)
	}
	b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: entries(1, terms...), Commit: raft.Index(count)})
	b.flush(n)
	return n
}

func TestCompactReplacesALogPrefixWithASnapshot(t *testing.T) {
	b := newBench(t, 3)
	n := followerWithCommits(b, 5)
	b.compact(n, 3)
	if len(n.out.Saves) != 1 {
		t.Fatalf("Saves for the compaction: got %+v, want exactly 1", n.out.Saves)
	}
	expect.Equal(t, "first log index in the compaction's Save (0 if it rewrites no entry)", n.out.Saves[0].From, 0)
	expect.Equal(t, "saved term", n.out.Saves[0].State.Term, 1)
	s := n.out.Saves[0].Snapshot
	if s == nil {
		t.Fatal("the Save has no snapshot, want one")
	}
	expect.Equal(t, "saved snapshot's index", s.Index, 3)
	expect.Equal(t, "saved snapshot's term", s.Term, 1)
	expect.Equal(t, "saved snapshot's data", string(s.Data), b.states[3])
	expect.Equal(t, "after compacting 3 of 5 entries: first index", n.st.First, 4)
	expect.Len(t, "after compacting 3 of 5 entries: entries in the log", n.st.Log, 2)
	expect.Equal(t, "after compacting 3 of 5 entries: snapshot index", n.st.Snapshot.Index, 3)
	expect.Equal(t, "after compacting 3 of 5 entries: commit index", n.st.Commit, 5)
	b.flush(n)
	if len(n.log) != 2 {
		t.Fatalf("entries on disk: got %+v, want exactly 2", n.log)
	}
	expect.Equal(t, "first index on disk", n.log[0].Index, 4)
	expectUnchanged := watchState(t, n)
	for _, i := range []raft.Index{0, 2, 3, 6, 1 << 63} { // too late, or not applied
		b.step(n, &raft.Compact{Index: i, State: []byte("wrong")})
		when := fmt.Sprintf("Compact at index %v, with 3 entries compacted and 5 applied", i)
		expectUnchanged(when)
		expect.Len(t, when+": Saves", n.out.Saves, 0)
	}
}

func TestRestartedServerResumesAfterItsSnapshot(t *testing.T) {
	b := newBench(t, 3)
	n := followerWithCommits(b, 5)
	b.compact(n, 3)
	b.flush(n)
	b.crash(n, 0)
	b.start(n)
	expect.Equal(t, "after the restart: last applied index", n.applied, 3)
	expect.Equal(t, "after the restart: commit index", n.st.Commit, 3)
	expect.Equal(t, "after the restart: Status.Applied", n.st.Applied, 3)
	expect.Equal(t, "after the restart: last index", n.last(), 5)
	expect.Equal(t, "after the restart: first index", n.st.First, 4)
	b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 5, PrevTerm: 1, Commit: 5})
	expect.Equal(t, "after a heartbeat: last applied index", n.applied, 5)
}

func TestACrashBetweenAnyTwoSavesKeepsLogAndSnapshotTogether(t *testing.T) {
	for survive := range 6 {
		t.Run(fmt.Sprint(survive, " Saves survive"), func(t *testing.T) {
			b := newBench(t, 3)
			n := followerWithCommits(b, 2)
			b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 2, PrevTerm: 1, Entries: entries(3, 1, 1), Commit: 4})
			b.compact(n, 4)
			b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: 4, PrevTerm: 1, Entries: entries(5, 1), Commit: 5})
			b.compact(n, 5)
			b.crash(n, min(survive, len(n.saves)))
			b.start(n)
			expect.Equal(t, "last applied index after the restart, compared with the saved snapshot's", n.applied, n.base())
			if n.last() < 2 {
				t.Errorf("the last index after the restart is %v, want at least 2, which was durable before", n.last())
			}
		})
	}
}

func TestAFollowerThatIsFarBehindGetsTheSnapshotInChunks(t *testing.T) {
	b := newBench(t, 3)
	n := b.elect(1)
	b.crash(b.nodes[2], 0)
	b.silence(n)
	b.propose(n, 3)
	b.settle()
	b.compact(n, 4)
	b.flush(n)
	b.propose(n, 2)
	b.settle()
	far := b.nodes[2]
	far.log = nil // as after the loss of its disk
	b.start(far)
	b.fire(n, raft.TimerHeartbeat)
	sizes := ""
	for len(b.net) > 0 {
		e := b.net[0]
		b.deliver(0, false)
		for _, n := range b.nodes {
			b.flush(n)
		}
		if m, ok := e.msg.(*raft.InstallSnapshot); ok {
			sizes += fmt.Sprintf("%d ", len(m.Data))
			if far.applied == 0 {
				where := fmt.Sprintf("after the chunk at offset %d: ", m.Offset)
				expect.Equal(t, where+"s3's replication state", n.st.Peers[1].State, raft.PeerSnapshot)
				expect.Equal(t, where+"index of the snapshot being sent", n.st.Peers[1].Snapshot.Index, 4)
				expect.Equal(t, where+"bytes that s3 has", far.st.Have, int(m.Offset)+len(m.Data))
			}
		}
	}
	want := ""
	for left := len(b.states[4]); left > 0; left -= 16 {
		want += fmt.Sprintf("%d ", min(left, 16))
	}
	if sizes != want {
		t.Errorf("s3 received chunks of %q bytes, want %q", sizes, want)
	}
	b.fire(n, raft.TimerHeartbeat)
	b.settle()
	expect.Equal(t, "s3's last applied index", far.applied, 6)
	expect.Equal(t, "s3's replication state", n.st.Peers[1].State, raft.PeerReplicate)
	expect.Equal(t, "s3's match index", n.st.Peers[1].Match, 6)
	expect.Equal(t, "s3's snapshot index", far.st.Snapshot.Index, 4)
}

// sendingASnapshot makes s1 start to send a snapshot at index 4 to s3. The first chunk is
// in flight.
func sendingASnapshot(t *testing.T) (b *bench, leader, far *node) {
	t.Helper()
	b = newBench(t, 3)
	b.crash(b.nodes[2], 0)
	leader, far = b.elect(1), b.nodes[2]
	b.silence(leader)
	b.propose(leader, 3)
	b.settle()
	b.fire(leader, raft.TimerHeartbeat)
	b.settle()
	for _, n := range b.nodes[:2] {
		b.compact(n, 4)
		b.flush(n)
	}
	b.start(far)
	b.fire(leader, raft.TimerHeartbeat) // reveals that s3 is behind
	for leader.st.Peers[1].State != raft.PeerSnapshot && len(b.net) > 0 {
		b.deliver(0, false)
		b.flush(far)
	}
	b.net = nil
	b.fire(leader, raft.TimerHeartbeat) // reveals that the chunks are lost
	for len(b.net) > 0 && b.net[0].msg.Kind() != raft.KindInstallSnapshot {
		b.deliver(0, false)
	}
	if len(b.net) != 1 {
		t.Fatalf("starting the snapshot transfer: the messages in flight are %q, want only the first chunk", b.netTexts())
	}
	if leader.st.Peers[1].State != raft.PeerSnapshot {
		t.Fatalf("starting the snapshot transfer: s3's replication state is %v, want %v", leader.st.Peers[1].State, raft.PeerSnapshot)
	}
	return b, leader, far
}

func TestASnapshotSurvivesLossDuplicationAndReordering(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	b.deliver(0, true) // the first chunk arrives twice
	var seen []envelope
	for round := 0; far.applied == 0; round++ {
		if round > 200 {
			t.Fatalf("after 200 rounds, s3 has %d of the snapshot's %d bytes, want it installed", far.st.Have, len(b.states[4]))
		}
		switch {
		case len(b.net) == 0: // all messages were lost
			b.fire(leader, raft.TimerHeartbeat)
		case round%5 == 2:
			b.net = b.net[1:]
		case round%7 == 3 && len(seen) > 1: // an old message arrives again
			b.net = append(b.net, seen[len(seen)/2])
			b.deliver(len(b.net)-1, false)
		default:
			seen = append(seen, b.net[len(b.net)-1])
			b.deliver(len(b.net)-1, round%3 == 0)
		}
		b.flush(far)
	}
	expect.Equal(t, "s3's last applied index", far.applied, 4)
}

func TestSnapshotIsResentAfterTheFollowerRestarts(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	for leader.st.Peers[1].Sent != 32 {
		b.deliver(0, false)
		if len(b.net) == 0 {
			b.fire(leader, raft.TimerHeartbeat)
		}
	}
	b.crash(far, 0)
	b.net = nil
	b.start(far)
	for range 3 {
		b.fire(leader, raft.TimerHeartbeat)
		b.settle()
	}
	expect.Equal(t, "s3's last applied index", far.applied, 4)
}

func TestANewLeaderSendsASnapshotOfItsOwn(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	b.deliver(0, false)
	b.deliver(0, false)
	b.fire(leader, raft.TimerHeartbeat)
	late := b.net
	b.net = nil
	b.crash(b.nodes[0], 0)
	n := b.elect(2)
	b.net = append(b.net, late...) // from the old leader
	for range 3 {
		b.fire(n, raft.TimerHeartbeat)
		b.settle()
	}
	expect.Equal(t, "s3's last applied index, compared with the new leader's", far.applied, n.applied)
	if n.applied < 5 {
		t.Errorf("the new leader s2's last applied index is %v, want at least 5, its no-op", n.applied)
	}
}

func TestSnapshotInFlightIsNotReplacedByANewerOne(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	b.deliver(0, false)
	b.deliver(0, false)
	net := b.net
	b.net = nil
	b.propose(leader, 1)
	b.flush(leader)
	for _, e := range b.net {
		if e.to == 2 {
			b.step(b.nodes[1], &raft.Deliver{From: 1, Msg: e.msg})
			b.flush(b.nodes[1])
		}
	}
	b.give(leader, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 5})
	b.compact(leader, 5)
	b.flush(leader)
	b.net = net
	p := leader.st.Peers[1]
	expect.Equal(t, "index of the snapshot in flight", p.Snapshot.Index, 4)
	expect.Equal(t, "snapshot bytes sent to s3", p.Sent, 16)
	expect.Equal(t, "leader's snapshot index", leader.st.Snapshot.Index, 5)
	for range 3 {
		b.fire(leader, raft.TimerHeartbeat)
		b.settle()
	}
	expect.Equal(t, "index of the snapshot that s3 installed", far.st.Snapshot.Index, 4)
	expect.Equal(t, "s3's last applied index", far.applied, 5)
}

func TestAFollowerThatWaitsForASnapshotConfirmsReads(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	b.net = nil
	b.crash(b.nodes[1], 0)
	h := b.read(leader, false)
	for i := len(b.net) - 1; i >= 0; i-- { // the chunks are lost
		if _, chunk := b.net[i].msg.(*raft.InstallSnapshot); chunk {
			b.net = append(b.net[:i], b.net[i+1:]...)
		}
	}
	for len(b.net) > 0 && len(b.answers[h]) == 0 {
		b.deliver(0, false)
	}
	b.expectReadIndex(t, "read confirmed by s3 while it waits for a snapshot", h, 4)
	expect.Equal(t, "s3's last applied index while its chunks are lost", far.applied, 0)
	expect.Equal(t, "s3's replication state", leader.st.Peers[1].State, raft.PeerSnapshot)
}

func TestLeaderRepeatsNoChunkThatMayBeInFlight(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	for range 20 { // the link is slow
		b.fire(leader, raft.TimerHeartbeat)
		b.read(leader, false)
	}
	chunks := 0
	for len(b.net) > 0 {
		if b.net[0].msg.Kind() == raft.KindInstallSnapshot {
			chunks++
		}
		b.deliver(0, false)
		b.flush(far)
	}
	want := (len(b.states[4]) + 15) / 16
	expect.Equal(t, fmt.Sprintf("16-byte chunks sent for a %d-byte snapshot over a slow link", len(b.states[4])), chunks, want)
	expect.Equal(t, "s3's last applied index", far.applied, 4)
}

func TestReadRoundResendsALostChunk(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	b.net = nil // the chunk is lost
	b.read(leader, false)
	b.settle()
	expect.Equal(t, "s3's last applied index", far.applied, 4)
}

func TestFollowerThatHasNoChunkGetsTheLatestSnapshot(t *testing.T) {
	b, leader, far := sendingASnapshot(t)
	b.crash(far, 0)
	b.silence(leader)
	b.propose(leader, 1)
	b.settle()
	b.compact(leader, 5)
	b.start(far)
	b.fire(leader, raft.TimerHeartbeat)
	for far.st.Have == 0 && len(b.net) > 0 {
		b.deliver(0, false)
	}
	expect.Equal(t, "index of s3's incoming snapshot", far.st.Incoming.Index, 5)
}

// Otherwise a transfer under writes would be followed by the next one, forever.
func TestLeaderKeepsEntriesUpToTheSizeOfItsSnapshot(t *testing.T) {
	for size, want := range map[int]raft.PeerState{100: raft.PeerSnapshot, 1 << 20: raft.PeerReplicate} {
		t.Run(fmt.Sprintf("%d-byte snapshot", size), func(t *testing.T) {
			b := newLimitedBench(t, raft.Limits{Batch: 1000})
			n := b.elect(1)
			for range 100 { // s3 replies, but its link is slow
				b.propose(n, 100)
				b.give(n, 2, &raft.AppendEntriesReply{Term: 1, Success: true, Index: n.last()})
				b.flush(n)
			}
			b.step(n, &raft.Compact{Index: n.applied, State: make([]byte, size)})
			b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Index: 2})
			expect.Equal(t, "replication state of s3, which lags by about 10,000 compacted entries", n.st.Peers[1].State, want)
		})
	}
}

func TestAppendOfCompactedEntriesIsAcknowledged(t *testing.T) {
	b := newBench(t, 3)
	n := followerWithCommits(b, 5)
	b.compact(n, 4)
	b.flush(n)
	for _, c := range []struct {
		prev  raft.Index
		terms []raft.Term
		last  raft.Index
	}{
		{0, []raft.Term{1, 1}, 2},
		{2, []raft.Term{1, 1, 1, 1}, 6},
		{4, nil, 4},
		{3, nil, 3},
	} {
		b.give(n, 2, &raft.AppendEntries{Term: 1, PrevIndex: c.prev, PrevTerm: 1, Entries: entries(c.prev+1, c.terms...)})
		m, ok := b.firstSend(n).Msg.(*raft.AppendEntriesReply)
		where := fmt.Sprintf("append after index %v: ", c.prev)
		if !ok {
			t.Fatalf("append after index %v: got %+v, want an AppendEntriesReply", c.prev, b.firstSend(n).Msg)
		}
		expect.Equal(t, where+"success", m.Success, true)
		expect.Equal(t, where+"acknowledged index", m.Index, c.last)
		if n.last() < 5 {
			t.Errorf("append after index %d: the log ends at %d, want it to keep index 5", c.prev, n.last())
		}
	}
	expect.Equal(t, "last index after all appends", n.last(), 6)
}

func TestASnapshotReplacesALogThatDisagrees(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1, 1, 1, 1, 1)
	b.states = append(b.states, "a", "b", "c", "d")
	b.give(n, 3, &raft.InstallSnapshot{Term: 2, LastIndex: 4, LastTerm: 2, Size: 1, Data: []byte("d")})
	expect.Equal(t, "after installing snapshot 4: first index", n.st.First, 5)
	expect.Len(t, "after installing snapshot 4: entries in the log", n.st.Log, 0)
	expect.Equal(t, "after installing snapshot 4: commit index", n.st.Commit, 4)
	expect.Equal(t, "after installing snapshot 4: last applied index", n.applied, 4)
	s := n.out.Saves
	if len(s) != 1 {
		t.Fatalf("Saves for the installed snapshot: got %+v, want exactly 1", s)
	}
	expect.Equal(t, "Save's first index", s[0].From, 5)
	expect.Len(t, "entries in the Save", s[0].Entries, 0)
	expect.Equal(t, "saved snapshot's index", s[0].Snapshot.Index, 4)
	expect.Equal(t, "Save that the reply waits for", b.firstSend(n).After, s[0].Seq)
	b.flush(n)
	expect.Len(t, "entries on disk", n.log, 0)
	expect.Equal(t, "snapshot index on disk", n.base(), 4)
	m := b.net[len(b.net)-1].msg.(*raft.AppendEntriesReply)
	expect.Equal(t, "reply's success", m.Success, true)
	expect.Equal(t, "acknowledged index", m.Index, 4)
}

// The latest configuration in the log is in force, committed or not (section 6). The
// entries after a snapshot may contain one.
func TestInstallingASnapshotKeepsALaterConfiguration(t *testing.T) {
	b := newBench(t, 3)
	n := b.nodes[0]
	log := entries(1, 1, 1, 1, 1)
	c := raft.Config{Voters: ids(1, 2, 3), Learners: ids(4)}
	log[2].Kind, log[2].Data = raft.EntryConfig, c.AppendTo(nil)
	b.give(n, 2, &raft.AppendEntries{Term: 1, Entries: log})
	b.states = append(b.states, "a", "b")
	b.give(n, 2, &raft.InstallSnapshot{
		Term: 1, LastIndex: 2, LastTerm: 1, Config: raft.Config{Voters: ids(1, 2, 3)}, Size: 1, Data: []byte("b"),
	})
	expect.Equal(t, "after installing snapshot 2: first index", n.st.First, 3)
	expect.Equal(t, "after installing snapshot 2: last index", n.st.Last(), 4)
	expect.Equal(t, "after installing snapshot 2: configuration's index", n.st.ConfigIndex, 3)
	expect.Equal(t, "after installing snapshot 2: configuration", n.st.Config.String(), c.String())
}

// A follower is down while appends to it are lost, until the window is full and the
// leader has compacted all of these entries. Then no heartbeat can reveal the missing
// entries. The same applies to a single append that later entries wait for.
func TestAFollowerWithAFullWindowGetsASnapshot(t *testing.T) {
	t.Run("one append in flight", func(t *testing.T) { fullWindow(t, 1) })
	t.Run("eight appends in flight", func(t *testing.T) { fullWindow(t, 8, "gather-small-appends") })
}

func fullWindow(t *testing.T, window int, off ...string) {
	b := newBench(t, 3, off...)
	n, far := b.elect(1), b.nodes[2]
	b.settle()
	b.crash(far, 0)
	for range 20 {
		b.propose(n, 1)
		b.settle()
	}
	p := n.st.Peers[1]
	expect.Equal(t, "s3's replication state while it's down", p.State, raft.PeerReplicate)
	expect.Equal(t, "appends in flight to s3 while it's down", p.InFlight, window)
	if p.Next > n.st.Commit {
		t.Fatalf("s3's next index is %v while it's down, want at most the commit index, %v", p.Next, n.st.Commit)
	}
	b.silence(n) // otherwise the leader keeps the entries for s3
	b.compact(n, n.st.Commit)
	b.flush(n)
	b.propose(n, 1)
	b.settle()
	b.start(far)
	for range 10 {
		b.fire(n, raft.TimerHeartbeat)
		b.settle()
	}
	expect.Equal(t, "s3's last applied index after its restart", far.applied, n.st.Commit)
	expect.Equal(t, "s3's replication state after its restart", n.st.Peers[1].State, raft.PeerReplicate)
}

// The bench limits chunks to 16 bytes.
func TestALargeSnapshotTakesABoundedNumberOfChunks(t *testing.T) {
	for size, want := range map[int]int{10: 10, 17: 16, 64 * 16: 16, 64*16 + 1: 17, 100_000: 1563} {
		t.Run(fmt.Sprintf("%d-byte snapshot", size), func(t *testing.T) {
			b := newBench(t, 3)
			n := b.elect(1)
			b.crash(b.nodes[2], 0)
			b.silence(n)
			b.propose(n, 3)
			b.settle()
			b.step(n, &raft.Compact{Index: 4, State: make([]byte, size)})
			b.flush(n)
			far := b.nodes[2]
			far.log = nil // as after the loss of its disk
			b.start(far)
			b.fire(n, raft.TimerHeartbeat)
			got := -1
			for len(b.net) > 0 && got < 0 {
				if m, ok := b.net[0].msg.(*raft.InstallSnapshot); ok {
					got = len(m.Data)
					continue
				}
				b.deliver(0, false)
				for _, n := range b.nodes {
					b.flush(n)
				}
			}
			if got < 0 {
				t.Fatal("s1 sent s3 no chunk, want the snapshot")
			}
			expect.Equal(t, "bytes in the first chunk (up to 16, or a 64th of a large snapshot)", got, want)
		})
	}
}

func TestSnapshotStartsOnceTheNextEntryIsCompacted(t *testing.T) {
	for _, off := range [][]string{nil, {"gather-small-appends"}} {
		t.Run(rulesName(off), func(t *testing.T) {
			b := newBench(t, 3, off...)
			n := b.elect(1)
			b.crash(b.nodes[1], 0)
			for n.last() < n.st.Peers[0].Next {
				b.propose(n, 1)
				b.settle()
			}
			b.silence(n)
			b.compact(n, n.last())
			b.propose(n, 1)
			expect.Equal(t, "s2's replication state after the compaction", n.st.Peers[0].State, raft.PeerSnapshot)
		})
	}
}

func TestConsistencyCheckUsesTheSnapshotsLastTerm(t *testing.T) {
	b := newPlainBench(t, 3)
	n := followerWithCommits(b, 3)
	b.compact(n, 2)
	b.give(n, 3, &raft.AppendEntries{Term: 2, PrevIndex: 2, PrevTerm: 2})
	expect.Equal(t, "reply to another term at the snapshot's index", answer(n), "refused")
	b.give(n, 3, &raft.AppendEntries{Term: 2, Entries: entries(1, 1, 2)})
	expect.Equal(t, "last index after a conflict at the snapshot's index", n.last(), 2)
}

func TestReplacedEntriesDoNotMakeASnapshotDurable(t *testing.T) {
	b, n := followerWithLog(t, 3, nil, 1, 1, 1, 1)
	b.fakeSnapshots = true
	b.give(n, 3, &raft.AppendEntries{Term: 2}) // so that the reply needn't wait for the term
	b.flush(n)
	b.give(n, 3, &raft.InstallSnapshot{Term: 2, LastIndex: 3, LastTerm: 2})
	expect.Equal(t, "Save that the reply waits for", b.firstSend(n).After, b.firstSave(n).Seq)
	b.flush(n)
	expect.Equal(t, "last durable Save", n.st.DurableSave, n.seq)
}
