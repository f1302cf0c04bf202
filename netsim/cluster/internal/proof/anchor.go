package proof

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/raft"
)

// anchorCandidate is an entry that meets the first anchor condition; see Cluster.Safe.
type anchorCandidate struct {
	entry   Position
	voters  []raft.ID
	keepers []raft.ID // voters that hold it durably; at least half
}

func (a anchorCandidate) onlyHalf() bool { return len(a.keepers) < raft.Quorum(len(a.voters)) }

// proofFor explains why this anchor makes e safe. subject is e's name in the text.
func (a anchorCandidate) proofFor(e Position, subject string, labels words.Labels) string {
	if a.entry != e {
		subject = fmt.Sprintf("%s is followed by %v, which", subject, a.entry)
	}
	if a.onlyHalf() {
		return fmt.Sprintf("%s is on half of the voters (%s), and no log without it ends in a later term. "+
			"Those voters refuse every candidate that lacks it, and the others aren't a majority (§5.4.1)", subject, labels.Names(a.keepers))
	}
	return fmt.Sprintf("%s is on a majority (%s), and no log without it ends in a later term. "+
		"So this majority refuses every candidate that lacks it (election restriction, §5.4.1)", subject, labels.Names(a.keepers))
}
