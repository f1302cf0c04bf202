package script

import (
	"raftarium/internal/words"
	"raftarium/raft"
)

// unsafeCommit finds a reason why the entries up to index Committed cannot be committed.
//
// A leader commits an entry by storing an entry of its own term, at the same index or later, on a
// majority (§5.4.2). Call that entry the anchor. It stays on a majority, and every log with a later term
// contains it. So the most up-to-date log must have an entry at or after Committed that meets both
// conditions. For example, with "committed 2":
//
//	S1: 1 2 4
//	S2: 1 2
//	S3: 1 3
//
// Entry 2 of S1 is on a majority, but S3 is a rival: its log has a later term and lacks that entry. Entry 3
// has no rival, but is on no majority. So there is no anchor, until S2 has entry 3 too.
func (p *picture) unsafeCommit() *Contradiction {
	if p.Committed == 0 {
		return nil
	}
	best := p.best()
	entry := Cell{best.Server, p.Committed}
	if best.Index < p.Committed {
		return p.explainShortLog(best.Server)
	}
	if !p.onMajority(entry) {
		return p.explainMinority(entry)
	}

	anchor := entry
	for ; anchor.Index <= best.Index && p.onMajority(anchor); anchor.Index++ {
		if len(p.rivals(anchor)) == 0 {
			return nil
		}
	}
	return p.explainRival(entry, anchor.previous())
}

// rivals returns the servers whose logs lack an entry, but are more up-to-date than a log that ends with it.
func (p *picture) rivals(c Cell) []raft.ID {
	return p.serversWhere(func(id raft.ID) bool { return p.moreUpToDate(p.last(id), c) && !p.has(id, c) })
}

// explainShortLog is for the case that the most up-to-date log ends before the committed index.
func (p *picture) explainShortLog(best raft.ID) *Contradiction {
	if entries := p.entriesAt(p.Committed); len(entries) > 0 {
		return p.explainLoss(entries, best)
	}
	return contradiction(ruleCompleteness, nil, "Index %d is committed, but no log is that long.", p.Committed)
}

// explainMinority is for the case that the committed entry of the most up-to-date log is on no majority.
func (p *picture) explainMinority(entry Cell) *Contradiction {
	for _, other := range p.entriesAt(p.Committed) {
		if p.onMajority(other) {
			return p.explainLoss(p.copies(other), entry.Server)
		}
	}
	return contradiction(ruleCompleteness, p.copies(entry),
		"Index %d is committed, but no entry at this index is on %d of the %d servers. A committed entry stays on a majority, so that every leader has it.",
		p.Committed, p.quorum, len(p.servers))
}

// explainRival is for the case that each entry has a rival, from the committed one to the last on a majority.
func (p *picture) explainRival(entry, lastOnMajority Cell) *Contradiction {
	for _, id := range p.servers {
		if !p.has(id, entry) && len(p.voters(id)) >= p.quorum {
			return p.explainLoss(p.copies(entry), id)
		}
	}
	rival := p.rivals(lastOnMajority)[0]
	return contradiction(ruleCompleteness, append(p.copies(lastOnMajority), p.last(rival)),
		"No leader can have committed index %d. The last entry on a majority is at index %d, of term %d. "+
			"The log of S%d shows that the leader of term %d was elected without it.",
		p.Committed, lastOnMajority.Index, p.termOf(lastOnMajority), rival, p.termOf(p.last(rival)))
}

// explainLoss returns the contradiction that winner can be elected without the committed entry.
func (p *picture) explainLoss(copies []Cell, winner raft.ID) *Contradiction {
	return contradiction(ruleCompleteness, append(copies, p.last(winner)),
		"The committed entry at index %d can be lost. S%d does not have it, and can win an election with the votes of %s.",
		p.Committed, winner, words.Names(p.voters(winner)))
}
