package modelcheck

import (
	"slices"

	"raftarium/raft"
)

// This file checks the promises that a single server must keep. The paper's proofs rely on them, but the harm from
// breaking one can take more terms or servers than a model has. Each check returns nil if the promise is kept.

// checkReplyIsDurable checks a message as it leaves the server: what a vote or an acknowledgement reports must be on
// the disk (Figure 2). If the disk already has a later term, a newer leader may have replaced all that.
func checkReplyIsDurable(message sent, d *disk, st *raft.Status) *Violation {
	reply := deliveryOf(message).Message
	term := reply.MessageTerm()
	if d.state.Term > term {
		return nil
	}

	durable := true
	switch m := reply.(type) {
	case *raft.RequestVoteReply:
		if m.Granted {
			durable = d.state == raft.HardState{Term: term, Vote: message.to}
		}
	case *raft.AppendEntriesReply:
		if m.Success {
			durable = d.state.Term == term && storesAcknowledged(d.terms(), m, st)
		}
	}
	if !durable {
		return violated(Durability, "%v sent its %s, but a crash would undo it", st.ID, describe(reply))
	}
	return nil
}

// storesAcknowledged reports whether a disk's log holds the entry that m acknowledges. Once the server has moved on to
// a later term or snapshot, its memory no longer says which entry that was, so only the length is compared.
func storesAcknowledged(onDisk logTerms, m *raft.AppendEntriesReply, st *raft.Status) bool {
	inMemory := termsInMemory(st)
	if st.Term == m.Term && inMemory.base <= m.Index && m.Index <= inMemory.last() {
		return onDisk.holds(entry{index: m.Index, term: inMemory.term(m.Index)})
	}
	return onDisk.last() >= m.Index
}

// checkCurrentEntriesStay checks that a step removed no entry of the server's current term. That term's leader only
// appends (§5.3), so nothing conflicts with such an entry, and the leader may already have counted this copy.
func checkCurrentEntriesStay(before logTerms, after *raft.Status) *Violation {
	last := entry{index: before.last(), term: before.term(before.last())}
	if last.term == after.Term && !termsInMemory(after).holds(last) {
		return violated(Durability, "%v removed %v during that term", after.ID, last)
	}
	return nil
}

// checkUsesLatestConfig checks that a server uses the last configuration in its log (§6). If the log has none, it
// must use the last one that it applied or restored.
func checkUsesLatestConfig(st *raft.Status, lastApplied raft.Config) *Violation {
	want := latestConfig(lastApplied, st.Log)
	if !st.Config.Equal(&want) {
		return violated(LatestConfiguration, "%v uses %v, but its log ends with %v", st.ID, &st.Config, &want)
	}
	return nil
}

// latestConfig returns the last configuration in entries, or before if they have none.
func latestConfig(before raft.Config, entries []raft.Entry) raft.Config {
	for _, e := range slices.Backward(entries) {
		if e.Kind != raft.EntryConfig {
			continue
		}
		if config, err := raft.DecodeConfig(e.Data); err == nil {
			return config
		}
	}
	return before
}
