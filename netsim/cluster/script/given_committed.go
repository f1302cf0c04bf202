package script

import (
	"raftarium/raft"
)

// unsafeCommit looks for a reason why the entries up to index Committed can't have been committed.
//
// A leader commits an entry by replicating an entry from its own term, at the same index or later, to a majority
// (§5.4.2). Call that entry the anchor. It stays on a majority, and every log with a later term contains it. The most
// up-to-date log must therefore have an entry at or after Committed that meets both conditions. For example, with
// "committed 2":
//
//	S1: 1 2 4
//	S2: 1 2
//	S3: 1 3
//
// S1's entry 2 is on a majority, but S3 is a rival: its log has a later term and lacks that entry. Entry 3 has no
// rival, but isn't on a majority. There is no anchor until S2 has entry 3 too.
func unsafeCommit(t *logTable) *Contradiction {
	if t.Committed == 0 {
		return nil
	}
	best := t.best()
	entry := Cell{best.Server, t.Committed}
	if best.Index < t.Committed {
		return explainShortLog(t, best.Server)
	}
	if !t.onMajority(entry) {
		return explainMinority(t, entry)
	}

	anchor := entry
	for ; anchor.Index <= best.Index && t.onMajority(anchor); anchor.Index++ {
		if len(t.rivals(anchor)) == 0 {
			return nil
		}
	}
	return explainRival(t, entry, anchor.previous())
}

// explainShortLog handles the case where the most up-to-date log ends before the committed index.
func explainShortLog(t *logTable, best raft.ID) *Contradiction {
	if entries := t.entriesAt(t.Committed); len(entries) > 0 {
		return explainLoss(t, entries, best)
	}
	return contradiction(ruleCompleteness, nil, "Index %d is marked as committed, but no log is that long.", t.Committed)
}

// explainMinority handles the case where the most up-to-date log's committed entry isn't on a majority.
func explainMinority(t *logTable, entry Cell) *Contradiction {
	for _, other := range t.entriesAt(t.Committed) {
		if t.onMajority(other) {
			return explainLoss(t, t.copies(other), entry.Server)
		}
	}
	return contradiction(ruleCompleteness, t.copies(entry),
		"Index %d is marked as committed, but no entry at that index is on %d of the %d servers. A committed entry stays on a majority, so that every later leader has it.",
		t.Committed, t.quorum, len(t.servers))
}

// explainRival handles the case where everything from entry to lastOnMajority has a rival.
func explainRival(t *logTable, entry, lastOnMajority Cell) *Contradiction {
	for _, id := range t.servers {
		if !t.has(id, entry) && len(t.voters(id)) >= t.quorum {
			return explainLoss(t, t.copies(entry), id)
		}
	}
	rival := t.rivals(lastOnMajority)[0]
	return contradiction(ruleCompleteness, append(t.copies(lastOnMajority), t.last(rival)),
		"No leader can have committed index %d. The last entry on a majority is at index %d, of term %d. "+
			"%s's log shows that the leader of term %d was elected without that entry.",
		t.Committed, lastOnMajority.Index, t.termOf(lastOnMajority), t.Labels.Name(rival), t.termOf(t.last(rival)))
}

// explainLoss explains that winner can be elected without the committed entry.
func explainLoss(t *logTable, copies []Cell, winner raft.ID) *Contradiction {
	return contradiction(ruleCompleteness, append(copies, t.last(winner)),
		"The entry at index %d is marked as committed, but it can be lost. %s doesn't have it, and can win an election with the votes of %s.",
		t.Committed, t.Labels.Name(winner), t.Labels.Names(t.voters(winner)))
}
