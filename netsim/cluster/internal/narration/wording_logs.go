package narration

import (
	"fmt"

	"raftarium/internal/words"
)

func commitBrief(n *Note) string { return n.server() + " commits entry " + words.Digits(n.Index) }

func commitText(n *Note) string {
	earlier := ""
	if n.firstIndex < n.Index {
		earlier = ". The earlier " + words.Span(n.firstIndex, n.Index-1) + words.ByCount(n.Index-n.firstIndex, " commits", " commit") + " with it"
	}
	switch n.Because {
	case BecauseMajorityStored, BecauseJointMajorities:
		return commitBrief(n) + ": " + majorityClause(n) + earlier
	case becausePreviousConfig:
		return commitBrief(n) + " under the previous configuration" + earlier
	case becauseOnDisks:
		disks := "no disk"
		if len(n.servers) > 0 {
			disks = words.ByCount(len(n.servers), "the disk of ", "the disks of ") + words.Names(n.servers)
		}
		return commitBrief(n) + " of term " + words.Digits(n.entryTerm) + " as leader of term " + words.Digits(n.Term) + ". It is on " + disks + earlier
	}
	return commitBrief(n) + earlier
}

// majorityClause explains a commit in terms of the commit rule.
func majorityClause(n *Note) string {
	if n.Because == BecauseJointMajorities {
		return "it is from " + n.server() + "'s current term, and majorities of the old voters (" + words.Names(n.outgoing) +
			") and the new (" + words.Names(n.servers) + ") have acknowledged it"
	}
	return "it is from " + n.server() + "'s current term, and a majority (" + words.Names(n.servers) + ") has acknowledged it"
}

func appendRefusedBrief(n *Note) string {
	return n.peer() + " has refused " + n.server() + "'s AppendEntries"
}

// appendRefusedText gives the reason in the past tense, because the follower's log may have changed
// while the reply was in flight.
func appendRefusedText(n *Note) string {
	var why string
	switch n.Because {
	case becauseEarlierTerm:
		why = "the request was from an earlier term"
	case becauseEntryMissing:
		why = fmt.Sprintf("it had no entry %d", n.prevLogIndex)
	case becauseEntryConflicts:
		why = fmt.Sprintf("its entry %d was from term %d, which conflicts with the leader's", n.prevLogIndex, n.entryTerm)
	default:
		why = fmt.Sprintf("prevLogIndex was %d", n.prevLogIndex)
	}
	if n.compacted {
		return fmt.Sprintf("%s: %s; %s goes back to entry %d, which is in its snapshot", appendRefusedBrief(n), why, n.server(), n.Index)
	}
	return fmt.Sprintf("%s: %s; %s goes back, and sends entry %d next", appendRefusedBrief(n), why, n.server(), n.Index)
}

func entriesRemovedText(n *Note) string {
	text := n.server() + " removes " + words.Span(n.Index, n.lastRemoved) + " from its log"
	if n.replacement != 0 {
		text += " and stores the leader's " + words.Span(n.Index, n.replacement) + " instead"
	}
	return text
}

func tornWriteBrief(n *Note) string { return n.server() + "'s last disk write is torn" }

func tornWriteText(n *Note) string {
	return fmt.Sprintf("%s: of %s, %d %s intact, and the next is dropped because its checksum is wrong",
		tornWriteBrief(n), words.Count(n.records, "record"), n.intact, words.ByCount(n.intact, "is", "are"))
}

func nothingTornText(n *Note) string {
	return fmt.Sprintf("%s's disk was not writing, so nothing is torn", n.server())
}

func writeUnconfirmedText(n *Note) string {
	return fmt.Sprintf("%s's disk completed its write, but %[1]s crashed before the confirmation", n.server())
}

func compactionText(n *Note) string {
	return fmt.Sprintf("%s compacts %s into a snapshot of %s", n.server(), words.Span(n.firstIndex, n.Index), words.Count(n.snapshotSize, "byte"))
}

func snapshotBeginsText(n *Note) string {
	sends := fmt.Sprintf("%s sends it a snapshot up to entry %d, %s", n.peer(), n.Index, chunkText(n.chunk))
	if n.hasLastEntry {
		return fmt.Sprintf("%s already has entry %d, but %s", n.server(), n.Index, sends)
	}
	return n.server() + " is too far behind: " + sends
}

func snapshotChunkText(n *Note) string {
	return fmt.Sprintf("%s gets %s of the snapshot up to entry %d from %s", n.server(), chunkText(n.chunk), n.Index, n.peer())
}

// chunkText describes a chunk's position in its snapshot. All chunks but the last have the same
// size.
func chunkText(c chunk) string {
	switch {
	case c.size == 0, c.offset == 0 && c.size >= c.total:
		return "all in one chunk"
	case c.offset+c.size >= c.total:
		return "the last chunk"
	}
	return fmt.Sprintf("chunk %d of %d", c.offset/c.size+1, (c.total+c.size-1)/c.size)
}

func snapshotInstalledText(n *Note) string {
	return n.server() + " installs a snapshot of " + words.Span(1, n.Index)
}

func snapshotRecordedText(n *Note) string {
	return n.server() + " has a snapshot of " + words.Span(1, n.Index)
}

func snapshotRestoredText(n *Note) string {
	return n.server() + " starts from its snapshot, which covers " + words.Span(1, n.Index)
}
