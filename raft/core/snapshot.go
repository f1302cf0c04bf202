package core

import (
	"slices"
	"time"

	"raftarium/raft"
)

// Log compaction (§7): a snapshot replaces the log up to an applied index. A leader sends
// it in chunks to followers that need compacted entries.

// compact replaces the log up to an index with the service's state: "Once a server
// completes writing a snapshot, it may delete all log entries up through the last
// included index, as well as any prior snapshot".
func (n *Node) compact(ev *raft.Compact) {
	if ev.Index > n.applied || ev.Index <= n.log.base {
		return
	}
	n.snapshot = &raft.Snapshot{
		Index: ev.Index, Term: n.log.term(ev.Index), Config: n.compactConfigs(ev.Index), Data: ev.State,
	}
	n.log.compact(ev.Index, n.compactionFloor(ev.Index))
	n.disk.behind = true
	n.disk.same = max(n.disk.same, ev.Index)
}

// maxKept is the maximum number of entries that a leader keeps in memory although a
// snapshot covers them. Their limit in bytes is a full window of appends.
const maxKept = window * maxBatch / 2

// compactionFloor returns the index up to which a leader removes entries from memory after a
// snapshot at index i. It keeps the entries that it must still send to followers that
// reply. Otherwise a follower with some latency would need one snapshot after another and
// never catch up. A crashed follower receives a snapshot.
func (n *Node) compactionFloor(i raft.Index) raft.Index {
	if n.role != raft.Leader || i > n.log.last() {
		return i
	}
	lowest := i
	for k := range n.peers {
		p := &n.peers[k]
		if k == n.self || !p.recentlyActive() && !p.fresh {
			continue
		}
		has := p.match
		if p.state == raft.PeerSnapshot {
			has = p.snapshot.Index
		}
		lowest = min(lowest, has)
	}
	return n.log.fits(max(lowest, n.log.floor, i-min(i, maxKept)), i, window*n.limits.Batch)
}

// restore replaces the log and the service's state with a snapshot.
func (n *Node) restore(s *raft.Snapshot, out *raft.Effects) {
	n.snapshot = s
	n.log = newLog(s.Index, s.Term, nil)
	n.commit, n.applied = s.Index, s.Index
	n.restoreConfigs(s)
	out.Applies = append(out.Applies, raft.Apply{Snapshot: s})
}

// snapshotToSave returns the snapshot to save together with the log. Without the rule, a
// separate Save first removes the entries that the snapshot covers. After a crash in
// between, their effect is lost.
func (n *Node) snapshotToSave(out *raft.Effects) *raft.Snapshot {
	if !n.on(snapshotWithState) {
		n.disk.last++
		n.disk.pending.push(write{seq: n.disk.last})
		out.Saves = append(out.Saves, raft.Save{
			Seq: n.disk.last, State: n.disk.state,
			Snapshot: &raft.Snapshot{Index: n.snapshot.Index, Term: n.snapshot.Term, Config: n.snapshot.Config},
		})
	}
	return n.snapshot
}

// startSnapshot starts the transfer of the latest snapshot to a follower. A newer
// snapshot does not replace it during the transfer, which would otherwise never end.
func (n *Node) startSnapshot(to int, out *raft.Effects) {
	if !n.on(sendSnapshot) {
		return
	}
	p := &n.peers[to]
	p.become(raft.PeerSnapshot)
	p.snapshot = n.snapshot
	n.sendChunk(to, 0, out)
	n.sendChunks(to, out)
}

// maxChunks is the maximum number of chunks of a snapshot.
const maxChunks = 64

// chunk returns the size of a snapshot's chunks, in bytes. It exceeds the limit for a
// very large snapshot. Otherwise the transfer would take too long, and the follower would
// need another snapshot after it.
func (n *Node) chunk(s *raft.Snapshot) uint64 {
	return uint64(max(n.limits.Chunk, (len(s.Data)+maxChunks-1)/maxChunks))
}

// sendChunks sends chunks until the window is full.
func (n *Node) sendChunks(to int, out *raft.Effects) {
	p := &n.peers[to]
	for n.yielding == 0 && p.ahead < uint64(len(p.snapshot.Data)) && p.ahead-p.offset < window*n.chunk(p.snapshot) {
		n.sendChunk(to, p.ahead, out)
	}
}

// sendChunk sends the chunk at an offset.
func (n *Node) sendChunk(to int, offset uint64, out *raft.Effects) {
	p := &n.peers[to]
	s := p.snapshot
	end := min(offset+n.chunk(s), uint64(len(s.Data)))
	p.ahead = max(p.ahead, end)
	out.Send(n.servers[to], n.afterState(), &raft.InstallSnapshot{
		Term: n.term, LastIndex: s.Index, LastTerm: s.Term, Config: s.Config,
		Size: uint64(len(s.Data)), Offset: offset, Data: s.Data[offset:end:end],
	})
}

// repeatChunk resends the first unacknowledged chunk in each heartbeat interval, because
// the chunk or its reply may be lost. Without progress for the minimum election timeout, which
// is longer than any round trip, all chunks in flight count as lost.
func (n *Node) repeatChunk(to int, out *raft.Effects) {
	p := &n.peers[to]
	if p.state != raft.PeerSnapshot {
		return
	}
	if p.idle++; time.Duration(p.idle)*n.timing.Heartbeat > n.timing.ElectionMin {
		p.ahead, p.idle = p.offset, 0
	}
	n.sendChunk(to, p.offset, out)
}

// handleInstallSnapshotReply records how much of the snapshot the follower has, and sends
// more. If the follower has less than before, it has restarted. Only a reply to the first
// unacknowledged chunk proves that. Any other reply with a smaller number is old.
func (n *Node) handleInstallSnapshotReply(from int, m *raft.InstallSnapshotReply, out *raft.Effects) {
	if n.role != raft.Leader {
		return
	}
	n.answered(from, m.Term, 0, out)
	p := &n.peers[from]
	if m.Term != n.term || p.state != raft.PeerSnapshot || m.LastIndex != p.snapshot.Index {
		return
	}
	switch have := min(m.Have, uint64(len(p.snapshot.Data))); {
	case have > p.offset:
		p.offset, p.ahead, p.idle = have, max(p.ahead, have), 0
	case have < p.offset && m.Offset == p.offset:
		p.offset, p.ahead = have, have
	default:
		return
	}
	n.sendChunks(from, out)
}

// incoming is the received part of a snapshot.
type incoming struct {
	from   raft.Term // term of the sender, because another leader may have a different snapshot
	index  raft.Index
	term   raft.Term
	config raft.Config
	size   uint64
	data   []byte // without a gap; clones share it, and none writes to memory that another reads
	early  []chunk
}

// chunk is a part of a snapshot that arrived before its predecessor, because the network
// can reorder messages.
type chunk struct {
	offset uint64
	data   []byte // shared with the message
}

// handleInstallSnapshot implements the receiver of InstallSnapshot (Figure 13). Several
// chunks may be in flight and arrive in any order, so the reply also contains the number
// of bytes received.
func (n *Node) handleInstallSnapshot(leader raft.ID, m *raft.InstallSnapshot, out *raft.Effects) {
	if m.Term >= n.term {
		n.recognize(leader, out)
		if m.LastIndex <= n.commit && n.on(refuseOlderSnapshot) {
			if n.incoming.index <= n.commit {
				n.incoming = incoming{}
			}
			n.acknowledge(leader, m.LastIndex, out)
			return
		}
		if n.receive(m) {
			n.install(out)
			n.acknowledge(leader, m.LastIndex, out)
			return
		}
	}
	n.save(out)
	out.Send(leader, n.afterState(), &raft.InstallSnapshotReply{
		Term: n.term, LastIndex: m.LastIndex, Offset: m.Offset, Have: uint64(len(n.incoming.data)),
	})
}

// acknowledge tells the leader that this log matches the leader's up to i.
func (n *Node) acknowledge(leader raft.ID, i raft.Index, out *raft.Effects) {
	n.save(out)
	out.SendAppendEntriesReply(leader, n.afterEntries(i), raft.AppendEntriesReply{
		Term: n.term, Success: true, Index: i,
	})
}

// receive adds a chunk to the snapshot, and reports whether the snapshot is complete. A
// delayed or repeated chunk changes nothing.
func (n *Node) receive(m *raft.InstallSnapshot) bool {
	in := &n.incoming
	if in.from == m.Term && in.index > m.LastIndex {
		return false // the leader sends a newer one by now
	}
	if in.from != m.Term || in.index != m.LastIndex || in.term != m.LastTerm || in.size != m.Size {
		*in = incoming{from: m.Term, index: m.LastIndex, term: m.LastTerm, config: m.Config, size: m.Size}
	}
	have := uint64(len(in.data))
	switch {
	case m.Offset == have && uint64(len(m.Data)) <= m.Size-have || !n.on(chunksInOrder):
		in.data = append(in.data, m.Data...)
		in.join()
	case m.Offset > have && !in.has(m.Offset):
		in.keep(chunk{m.Offset, m.Data})
	}
	return uint64(len(in.data)) >= m.Size
}

// has reports whether the chunk at an offset has already arrived early.
func (in *incoming) has(offset uint64) bool {
	return slices.ContainsFunc(in.early, func(c chunk) bool { return c.offset == offset })
}

// keep stores an early chunk. If there are too many, it drops the one with the highest
// offset: chunks that were in flight before a restart of the follower may be far ahead.
func (in *incoming) keep(c chunk) {
	if len(in.early) < window {
		in.early = append(in.early, c)
		return
	}
	farthest := 0
	for k := range in.early {
		if in.early[k].offset > in.early[farthest].offset {
			farthest = k
		}
	}
	if c.offset < in.early[farthest].offset {
		in.early[farthest] = c
	}
}

// join appends the early chunks that now follow without a gap, and drops the obsolete
// ones.
func (in *incoming) join() {
	for k := 0; k < len(in.early); {
		have, c := uint64(len(in.data)), in.early[k]
		if c.offset > have {
			k++
			continue
		}
		in.early = slices.Delete(in.early, k, k+1)
		if c.offset == have && uint64(len(c.data)) <= in.size-have {
			in.data = append(in.data, c.data...)
			k = 0
		}
	}
}

// install replaces the state with the received snapshot: "If existing log entry has same
// index and term as snapshot's last included entry, retain log entries following it and
// reply. Discard the entire log. Reset state machine using snapshot contents" (Figure
// 13).
func (n *Node) install(out *raft.Effects) {
	in := &n.incoming
	s := &raft.Snapshot{Index: in.index, Term: in.term, Config: in.config, Data: slices.Clip(in.data)}
	committed := n.commit
	kept := n.log
	agrees := kept.holds(s.Index, s.Term)
	n.restore(s, out)
	if agrees && n.on(snapshotKeepsLaterEntries) {
		kept.compact(s.Index, s.Index)
		n.log = kept
		for part := range kept.after(s.Index) {
			n.noteConfigs(part)
		}
		n.disk.same = max(n.disk.same, s.Index)
	} else {
		n.disk.replaced(min(committed, s.Index), s.Index)
	}
	n.disk.behind = true
	n.incoming = incoming{}
}
