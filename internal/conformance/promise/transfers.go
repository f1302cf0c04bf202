package promise

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"

	"raftarium/internal/words"
	"raftarium/raft"
)

// receiver is the follower that needs a snapshot. S1 and S2 are the other two servers.
const receiver raft.ID = 3

// maxHeartbeats is enough for a leader that sends one small chunk per heartbeat.
const maxHeartbeats = 200

// Transfers returns the table that interrupts a large snapshot transfer, and then drops, duplicates or reorders the next
// transfer's chunks. It fails if a server applies a snapshot that nobody took. A combination counts if the follower
// installed a snapshot.
func Transfers() Table { return Table{play: playTransfers} }

func playTransfers(r *runner) {
	size, chunks := chooseSize(r)
	cuts := []int{1, min(2, chunks), max(chunks-1, 1), chunks}
	slices.Sort(cuts)
	run := func(cut int, between interruption, faults []chunkFault) {
		for _, fault := range faults {
			r.count(func() bool {
				t := newTransfer(r)
				t.begin(size, cut)
				t.describe(between.had)
				between.play(t)
				t.finish(fault)
				return t.applied(receiver) > 0
			})
		}
	}

	for _, cut := range slices.Compact(cuts) {
		for _, between := range interruptions {
			run(cut, between, chunkFaults)
		}
		for _, between := range termChanges() {
			run(cut, between, []chunkFault{losesArrivedParts})
		}
	}
	r.explainIfEmpty("snapshot transfers, because no follower that had missed compacted entries ever applied a snapshot")
}

// chooseSize returns a snapshot size that the code splits into at least four chunks, and the chunk count. If no size up
// to 400 kB gives that many, it falls back to the smallest size tried.
func chooseSize(r *runner) (size, chunks int) {
	const smallest, largest = 6000, 400_000
	for size = smallest; size <= largest; size *= 2 {
		if chunks = countChunks(r, size); chunks >= 4 {
			return size, chunks
		}
	}
	return smallest, countChunks(r, smallest)
}

func countChunks(r *runner, size int) (chunks int) {
	r.try(func() bool {
		t := newTransfer(r)
		t.begin(size, math.MaxInt)
		chunks = len(t.oldChunks)
		return true
	})
	return max(chunks, 1)
}

// interruption is something that can happen between the two transfers.
type interruption struct {
	had  string
	play func(*transfer)
}

var interruptions = []interruption{
	{"", func(*transfer) {}},
	{"then S1 took a newer snapshot of the same size", func(t *transfer) { t.takeSnapshot(t.size) }},
	{"then S1 took a larger snapshot", func(t *transfer) { t.takeSnapshot(t.size + t.size/4) }},
	{"then S1 took a smaller snapshot", func(t *transfer) { t.takeSnapshot(t.size - t.size/4) }},
	{"then S3 restarted", func(t *transfer) { t.restart(receiver) }},
	{"then S1 sent a newer snapshot, and S3 restarted after its first chunk", func(t *transfer) {
		t.takeSnapshot(t.size)
		t.sendChunks(1)
		t.restart(receiver)
	}},
	{"then S2 became leader", func(t *transfer) { t.changeLeader(2) }},
	{"then S2 became leader and took a newer snapshot", func(t *transfer) {
		t.changeLeader(2)
		t.takeSnapshot(t.size)
	}},
}

// elections lists the receiver's possible parts in an election. Each takes it into the new term by a different path, and
// any of those paths might keep the old chunks.
var elections = []struct {
	had  string
	play func(t *transfer, winner raft.ID)
}{
	{"without S3's knowledge", func(t *transfer, winner raft.ID) { t.changeLeader(winner) }},
	{"after asking S3 for its vote", func(t *transfer, winner raft.ID) { t.changeLeader(winner, receiver) }},
	{"after S3's election timer had fired", func(t *transfer, winner raft.ID) {
		t.fire(receiver, raft.TimerElection)
		t.changeLeader(winner)
	}},
	{"while S3 restarted", func(t *transfer, winner raft.ID) {
		t.restart(receiver)
		t.changeLeader(winner)
	}},
	{"and sent S3 a heartbeat", func(t *transfer, winner raft.ID) {
		t.changeLeader(winner)
		t.exchange(func(e envelope) bool { return e.from != receiver && chunkOf(e) == nil })
	}},
}

// termChanges combines each election with either winner, which then sends its old snapshot or a newer one.
func termChanges() (all []interruption) {
	for _, election := range elections {
		for _, winner := range firstIDs(2) {
			had := fmt.Sprintf("then S%d won a new term %s", winner, election.had)
			all = append(all,
				interruption{had, func(t *transfer) { election.play(t, winner) }},
				interruption{had + "; then the leader took a newer snapshot", func(t *transfer) {
					election.play(t, winner)
					t.takeSnapshot(t.size)
				}})
		}
	}
	return all
}

// chunkFault is a network fault during the second transfer. It affects only the first copy of each chunk.
type chunkFault struct {
	description string
	// arrivals returns the messages that arrive in place of a chunk. t.newChunks already ends with that chunk.
	arrivals func(t *transfer, e envelope) []envelope
}

// losesArrivedParts tempts the receiver to fill the gaps with old chunks.
var losesArrivedParts = chunkFault{"the next transfer lost every chunk whose offset S3 had already received", func(t *transfer, e envelope) []envelope {
	if t.hasArrived(chunkOf(e).Offset) {
		return nil
	}
	return []envelope{e}
}}

var chunkFaults = []chunkFault{
	{"", func(_ *transfer, e envelope) []envelope { return []envelope{e} }},
	losesArrivedParts,
	{"in the next transfer, the second chunk was lost, and the others arrived twice", func(t *transfer, e envelope) []envelope {
		if len(t.newChunks) == 2 {
			return nil
		}
		return []envelope{e, e}
	}},
	{"in the next transfer, the third chunk arrived before the second", func(t *transfer, e envelope) []envelope {
		switch len(t.newChunks) {
		case 2:
			return nil
		case 3:
			return []envelope{e, t.newChunks[1]}
		}
		return []envelope{e}
	}},
	{"in the next transfer, the second chunk arrived twice, and the third was lost", func(t *transfer, e envelope) []envelope {
		if len(t.newChunks) == 3 {
			return []envelope{t.newChunks[1]}
		}
		return []envelope{e}
	}},
	{"in the next transfer, a late chunk from the first transfer arrived before each new chunk", func(t *transfer, e envelope) []envelope {
		if old, ok := t.oldChunks[chunkOf(e).Offset]; ok {
			return []envelope{old, e}
		}
		return []envelope{e}
	}},
	{"in the next transfer, a late chunk from the first transfer arrived after each new chunk", func(t *transfer, e envelope) []envelope {
		if old, ok := t.oldChunks[chunkOf(e).Offset]; ok {
			return []envelope{e, old}
		}
		return []envelope{e}
	}},
}

// chunkOf returns the InstallSnapshot in a message to the receiver, or nil.
func chunkOf(e envelope) *raft.InstallSnapshot {
	if m, ok := e.msg.(*raft.InstallSnapshot); ok && e.to == receiver {
		return m
	}
	return nil
}

// transfer is a run in which every applied snapshot must be one that a server took.
type transfer struct {
	*network
	leader raft.ID
	size   int                     // size of the first snapshot, in bytes
	taken  map[raft.Index][][]byte // the states passed in Compact, by index
	newest raft.Index              // the highest index in taken

	arrived   []*raft.InstallSnapshot // the chunks that the first transfer delivered
	oldChunks map[uint64]envelope     // the first transfer's chunks by offset, including those held back
	newChunks []envelope              // the second transfer's chunks, without retransmissions
}

// newTransfer starts a cluster. Only a corrupt snapshot fails a combination, and that shows on the follower. But the bug
// may be in the leader, so the replay of a failed combination stops at the first wrong chunk, if there is one.
func newTransfer(r *runner) *transfer {
	t := &transfer{network: newNetwork(r, 3, firstIDs(3)), leader: self, taken: map[raft.Index][][]byte{}}
	t.check = t.checkApplies
	if r.attempt.isReplay && sendsPlainState(r) {
		t.check = func(s *server) *breach { return cmp.Or(t.checkChunks(s), t.checkApplies(s)) }
	}
	return t
}

// sendsPlainState reports whether the code's chunks should hold nothing but the service's state.
func sendsPlainState(r *runner) bool {
	s := raft.Snapshot{Index: base.last(), Term: base.lastTerm(), Data: base.state()}
	return bytes.Equal(NewFormat(r.code, r.hooks).Sent(s), s.Data)
}

// begin makes S1 send the receiver a snapshot, but stops after cut chunks, in whatever order S1 sends them.
func (t *transfer) begin(size, cut int) {
	t.size = size
	t.describe(fmt.Sprintf("a cluster where S1 sent S3 a snapshot of %d bytes", size))
	t.elect(self, self, 2)
	t.takeSnapshot(size)

	// Some designs keep compacted entries in memory for slow followers, and would send those instead.
	t.restart(self)
	t.restart(2)
	t.elect(self, self, 2)

	if t.sendChunks(cut) {
		t.describe(fmt.Sprintf("the transfer stopped after %d of its chunks", cut))
	}
}

// sendChunks delivers at most cut chunks and records them as the first transfer. It reports whether it held any back.
func (t *transfer) sendChunks(cut int) (isCut bool) {
	t.arrived = nil
	t.oldChunks = map[uint64]envelope{}
	for i := 0; i < maxHeartbeats && !isCut && !t.isOver(); i++ {
		t.exchange(func(e envelope) bool {
			m := chunkOf(e)
			if m == nil {
				return true
			}
			t.oldChunks[m.Offset] = e
			isCut = len(t.oldChunks) > cut
			if !isCut {
				t.arrived = append(t.arrived, m)
			}
			return !isCut
		})
	}
	return isCut
}

// hasArrived reports whether the first transfer delivered the byte at offset.
func (t *transfer) hasArrived(offset uint64) bool {
	return slices.ContainsFunc(t.arrived, func(m *raft.InstallSnapshot) bool {
		return m.Offset <= offset && offset < m.Offset+uint64(len(m.Data))
	})
}

func (t *transfer) isOver() bool { return t.applied(receiver) >= t.newest || t.isFlooded() }

// takeSnapshot makes S1 and S2 commit a write without the receiver and then compact their logs. They get different
// bytes, because package raft, unlike package kv, doesn't require equal states to have equal encodings.
func (t *transfer) takeSnapshot(size int) {
	index := t.write(t.leader, without(receiver))
	if index == 0 {
		return
	}
	t.exchange(without(receiver))

	t.newest = index
	for _, id := range firstIDs(2) {
		if t.applied(id) >= index {
			// Random bytes expose any chunk that is misplaced or comes from another snapshot.
			state := make([]byte, size)
			_, _ = rand.NewChaCha8([32]byte{byte(index), byte(id)}).Read(state) // never fails
			t.taken[index] = append(t.taken[index], state)
			t.step(id, &raft.Compact{Index: index, State: slices.Clone(state)})
		}
	}
}

// changeLeader restarts S1 and elects winner in an election among S1, S2 and the guests.
func (t *transfer) changeLeader(winner raft.ID, guests ...raft.ID) {
	t.restart(self)
	t.leader = winner
	t.elect(winner, append(firstIDs(2), guests...)...)
}

// finish runs the second transfer, and then restarts the receiver to expose the snapshot on its disk.
func (t *transfer) finish(fault chunkFault) {
	type chunkID struct {
		index  raft.Index
		offset uint64
	}
	t.describe(fault.description)
	seen := map[chunkID]bool{}
	arrives := func(e envelope) bool {
		m := chunkOf(e)
		if m == nil || seen[chunkID{m.LastIndex, m.Offset}] {
			return true
		}
		seen[chunkID{m.LastIndex, m.Offset}] = true
		t.newChunks = append(t.newChunks, e)
		t.repeat(fault.arrivals(t, e), everything)
		return false
	}
	for i := 0; i < maxHeartbeats && !t.isOver(); i++ {
		t.exchange(arrives)
	}
	t.restart(receiver)
}

// checkChunks checks that each chunk that s sends is a part of the snapshot that it names.
func (t *transfer) checkChunks(s *server) *breach {
	for _, send := range s.out.Sends {
		m, ok := send.Msg.(*raft.InstallSnapshot)
		if !ok || len(m.Data) == 0 {
			continue
		}
		hasChunk := func(state []byte) bool {
			hasSize := m.Size == 0 || m.Size == uint64(len(state))
			return hasSize && bytes.HasPrefix(state[min(m.Offset, uint64(len(state))):], m.Data)
		}
		if !slices.ContainsFunc(t.taken[m.LastIndex], hasChunk) {
			return sendsRealChunks.broken(
				fmt.Sprintf("an InstallSnapshot whose Data and Size belong to the snapshot up to its LastIndex, %d", m.LastIndex),
				fmt.Sprintf("an InstallSnapshot from S%d, with Offset %d and Size %d, that doesn't match that snapshot", s.id, m.Offset, m.Size))
		}
	}
	return nil
}

// checkApplies checks that each applied snapshot has exactly the bytes that some server got in a Compact for that
// index.
func (t *transfer) checkApplies(s *server) *breach {
	for _, apply := range s.out.Applies {
		got := apply.Snapshot
		if got == nil {
			continue
		}
		states, ok := t.taken[got.Index]
		if !ok {
			return installsRealSnapshots.broken(
				"a snapshot that some server has taken", fmt.Sprintf("that S%d applied a snapshot up to index %d, where no server took one", s.id, got.Index))
		}
		if !slices.ContainsFunc(states, func(state []byte) bool { return bytes.Equal(got.Data, state) }) {
			sharedBytes := func(state []byte) int { return words.CommonPrefixLen(got.Data, state) }
			want := slices.MaxFunc(states, func(a, b []byte) int { return sharedBytes(a) - sharedBytes(b) })
			return installsRealSnapshots.broken(
				fmt.Sprintf("the %d bytes of a snapshot that some server took at index %d", len(want), got.Index),
				fmt.Sprintf("that S%d applied %d bytes, which differ from that snapshot starting at offset %d", s.id, len(got.Data), sharedBytes(want)))
		}
	}
	return nil
}
