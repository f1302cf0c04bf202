package narration

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/raft"
)

func duplicateText(n *Note) string {
	switch skipped := n.skippedIndex; {
	case n.Because == becauseNotNewer:
		return fmt.Sprintf("The session table skips entry %d: the table already has %s's request %d or a later one", skipped, n.client(), n.Seq)
	case skipped != 0:
		return fmt.Sprintf("The session table skips duplicate entry %d: %s's request %d %s", skipped, n.client(), n.Seq, firstExecution(n))
	}
	who := n.server()
	if n.role != raft.Leader {
		who += ", a " + n.role.String() + ","
	}
	if n.replyDiffers {
		replied := words.SwapResult(n.result != resultSwapped)
		return fmt.Sprintf("%s tells %s that request %d %s, although it %s", who, n.client(), n.Seq, replied, firstExecution(n))
	}
	return fmt.Sprintf("%s answers %s from its session table: request %d %s, and gets no new entry", who, n.client(), n.Seq, firstExecution(n))
}

// firstExecution describes a duplicate's original execution, as in "took effect in entry 2".
func firstExecution(n *Note) string {
	if n.Index == 0 {
		return resultVerb(n.result) + " before"
	}
	return resultVerb(n.result) + " in entry " + words.Digits(n.Index)
}

func sessionGivenText(n *Note) string {
	return fmt.Sprintf("%s has a session now: %s gave it the number %d", n.client(), n.server(), n.session.id)
}

func sessionRegisteredText(n *Note) string {
	return fmt.Sprintf("%s has a session now: entry %d registered it", n.client(), n.Index)
}

func sessionEndedText(n *Note) string {
	return fmt.Sprintf("Entry %d ends session %d of C%d", n.Index, n.session.id, n.session.owner)
}

func sessionEvictedText(n *Note) string {
	s := &n.session
	if n.Because == becauseLeastRecentlyUsed {
		return fmt.Sprintf("Entry %d opens a session for C%d and evicts the least recently used one: session %d of C%d", n.Index, s.client, s.id, s.owner)
	}
	return fmt.Sprintf("Entry %d opens a session for C%d, and %s evicts session %d of C%d", n.Index, s.client, n.server(), s.id, s.owner)
}

func sessionMissingText(n *Note) string {
	return fmt.Sprintf("Entry %d changes nothing: the session for C%d's request %d has ended on %s",
		n.Index, n.session.client, n.session.seq, n.server())
}

func expiryLostText(n *Note) string {
	return n.server() + " does not know whether the entry that ends the session will commit: repeat the action"
}

func expiryRefusedText(n *Note) string {
	return fmt.Sprintf("%s refuses to end the session: %s", n.server(), n.outcome)
}
