package core_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

// These tests follow a snapshot transfer chunk by chunk.

// startTransfer returns a leader that has just begun to send s3 a snapshot of index 1, in
// twenty one-byte chunks. s3 is down, so the test supplies its replies.
func startTransfer(t *testing.T) (*bench, *node) {
	b := newLimitedBench(t, raft.Limits{Chunk: 1})
	b.crash(b.nodes[2], 0)
	n := b.elect(1)
	b.silence(n)
	b.step(n, &raft.Compact{Index: 1, State: make([]byte, 20)})
	b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true})
	return b, n
}

// chunkOffsets returns the offsets of the chunks that n sent in its last step.
func chunkOffsets(n *node) []uint64 {
	var offsets []uint64
	for _, s := range sends[*raft.InstallSnapshot](n) {
		offsets = append(offsets, s.Msg.(*raft.InstallSnapshot).Offset)
	}
	return offsets
}

func TestLeaderSendsExactlyTheMissingChunksOfItsWindow(t *testing.T) {
	b, n := startTransfer(t)
	reply := func(term raft.Term, index raft.Index, offset, have uint64) func() {
		return func() {
			b.give(n, 3, &raft.InstallSnapshotReply{Term: term, LastIndex: index, Offset: offset, Have: have})
		}
	}
	heartbeat := func() {
		b.fire(n, raft.TimerHeartbeat)
		round := b.firstSend(n).Msg.(*raft.AppendEntries).Round
		b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Round: round})
	}
	compact := func() {
		b.propose(n, 1)
		b.settle()
		b.silence(n)
		b.step(n, &raft.Compact{Index: n.applied, State: make([]byte, 20)})
	}

	firstWindow := []uint64{0, 1, 2, 3, 4, 5, 6, 7}
	expect.DeepEqual(t, "offsets of the first chunks", chunkOffsets(n), firstWindow)
	for _, step := range []struct {
		name     string
		do       func()
		want     []uint64
		snapshot raft.Index
	}{
		{"a reply moves the window", reply(1, 1, 1, 2), []uint64{8, 9}, 1},
		{"a reply from an old term", reply(0, 1, 2, 3), nil, 1},
		{"a reply about another snapshot", reply(1, 7, 2, 3), nil, 1},
		{"a delayed reply", reply(1, 1, 0, 1), nil, 1},
		{"a reply without progress", reply(1, 1, 2, 2), nil, 1},
		{"a heartbeat overtakes the chunks", heartbeat, []uint64{2}, 1},
		{"a later chunk arrives first", reply(1, 1, 3, 2), nil, 1},
		{"a second chunk turns out to be lost", reply(1, 1, 2, 4), []uint64{4, 10, 11}, 1},
		{"the last gap closes", reply(1, 1, 4, 10), []uint64{12, 13, 14, 15, 16, 17}, 1},
		{"the follower restarts", reply(1, 1, 10, 0), firstWindow, 1},
		{"it receives the first chunk again", reply(1, 1, 0, 1), []uint64{8}, 1},
		{"the leader takes a second snapshot", compact, nil, 1},
		{"the transfer in progress continues", heartbeat, []uint64{1}, 1},
		{"a restart switches to the second snapshot", reply(1, 1, 1, 0), firstWindow, 2},
		{"all its chunks are lost", heartbeat, []uint64{0}, 2},
		{"the leader takes a third snapshot", compact, nil, 2},
		{"a follower without chunks gets the latest", heartbeat, firstWindow, 3},
		{"earlier losses no longer count", reply(1, 3, 0, 1), []uint64{8}, 3},
	} {
		step.do()
		expect.DeepEqual(t, step.name+": offsets of the chunks sent", chunkOffsets(n), step.want)
		expect.Equal(t, step.name+": index of the snapshot being sent", n.st.Peers[1].Snapshot.Index, step.snapshot)
	}
}

func TestYieldingLeaderSendsNoChunks(t *testing.T) {
	b, n := startTransfer(t)
	b.fire(n, raft.TimerHeartbeat)
	round := b.firstSend(n).Msg.(*raft.AppendEntries).Round
	b.give(n, 3, &raft.AppendEntriesReply{Term: 1, Success: true, Round: round}) // the chunks now count as lost
	for _, id := range ids(1, 2) {
		b.hang(id)
		b.propose(n, 1)
		b.intervals(n, 1)
	}
	b.intervals(n, 8)
	b.give(n, 3, &raft.InstallSnapshotReply{Term: 1, LastIndex: 1, Have: 1})
	expect.Equal(t, "the leader yields while two disks hang", n.st.Yielding, true)
	expect.DeepEqual(t, "offsets of the chunks sent while yielding", chunkOffsets(n), nil)
}

func TestChunksOfDifferentSnapshotsNeverMix(t *testing.T) {
	for name, change := range map[string]func(*raft.InstallSnapshot){
		"another leader":    func(m *raft.InstallSnapshot) { m.Term++ },
		"another index":     func(m *raft.InstallSnapshot) { m.LastIndex++ },
		"another last term": func(m *raft.InstallSnapshot) { m.LastTerm++ },
		"another size":      func(m *raft.InstallSnapshot) { m.Size++ },
		"another leader's older snapshot": func(m *raft.InstallSnapshot) {
			m.Term++
			m.LastIndex--
		},
	} {
		t.Run(name, func(t *testing.T) {
			b, n := followerWithLog(t, 3, nil, 1)
			b.give(n, 2, chunk(2, 9, 0))
			for _, c := range []struct{ offset, want int }{{1, 0}, {0, 2}} {
				m := chunk(2, 9, c.offset)
				change(m)
				b.give(n, 2, m)
				expect.Equal(t, fmt.Sprint("bytes assembled after the second snapshot's chunk at offset ", c.offset), n.st.Have, c.want)
			}
		})
	}
}

func TestFollowerAssemblesOnlyChunksThatFit(t *testing.T) {
	type span struct{ offset, length int }
	for _, c := range []struct {
		name   string
		chunks []span
		want   int // out of twelve bytes
	}{
		{"the last chunk is early", []span{{6, 6}, {0, 6}}, 12},
		{"an oversized chunk is ignored", []span{{0, 6}, {6, 7}}, 6},
		{"an oversized early chunk is ignored", []span{{6, 7}, {0, 6}}, 6},
		{"an early chunk overlaps", []span{{2, 2}, {0, 3}}, 3},
		{"copies of an early chunk leave space for others", []span{{1, 1}, {2, 1}, {0, 1}}, 3},
		{"old chunks leave space for early ones", []span{
			{0, 8}, {1, 1}, {2, 1}, {3, 1}, {4, 1}, {5, 1}, {6, 1}, {7, 1}, {9, 1}, {8, 1},
		}, 10},
	} {
		t.Run(c.name, func(t *testing.T) {
			b, n := followerWithLog(t, 3, nil, 1)
			b.fakeSnapshots = true
			for _, s := range c.chunks {
				m := chunk(1, 9, s.offset)
				m.Data = make([]byte, s.length)
				for range n.st.Window { // the network duplicates every chunk
					b.give(n, 2, m)
				}
			}
			expect.Equal(t, fmt.Sprintf("bytes of 12 assembled from the chunks %+v", c.chunks), n.st.Have+n.st.Snapshot.Size, c.want)
		})
	}
}

func TestFollowerReleasesAnAbandonedSnapshot(t *testing.T) {
	catchUp := func(term raft.Term, commit raft.Index) raft.Event {
		return &raft.Deliver{From: 2, Msg: &raft.AppendEntries{Term: term, Entries: entries(1, 1, 1, 1), Commit: commit}}
	}
	for _, c := range []struct {
		name string
		ev   raft.Event
		want raft.SnapshotStatus
	}{
		{"a new leader sends entries", catchUp(2, 0), raft.SnapshotStatus{}},
		{"the follower starts an election", &raft.TimerFired{Key: raft.TimerElection}, raft.SnapshotStatus{}},
		{"delayed entries commit its index", catchUp(1, 3), raft.SnapshotStatus{}},
		{"delayed entries commit less", catchUp(1, 2), raft.SnapshotStatus{Index: 3, Term: 1, Size: 12}},
	} {
		t.Run(c.name, func(t *testing.T) {
			b, n := followerWithLog(t, 3, nil, 1)
			b.give(n, 2, chunk(1, 3, 0))
			expect.Equal(t, "index of the incoming snapshot after its first chunk", n.st.Incoming.Index, 3)
			b.step(n, c.ev)
			expect.Equal(t, "partial snapshot kept afterwards (zero if released)", n.st.Incoming, c.want)
		})
	}
}
