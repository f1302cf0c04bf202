package findings

import (
	"raftarium/internal/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// This file describes a leader that commits an earlier term's entry by counting replicas.

// OldTermAdvice follows the description of such a commit.
const OldTermAdvice = failure.OldTermRule + " A later leader can still overwrite such an entry, but few runs show that."

// OldTermCommitJSON is a [cluster.OldTermCommit].
type OldTermCommitJSON struct {
	Seconds float64 `json:"at_seconds"`
	Event   uint64  `json:"event"`
	Server  uint16  `json:"server"`
	Text    string  `json:"text"`
}

// NewOldTermCommitJSON returns the JSON form of c.
func NewOldTermCommitJSON(c *cluster.OldTermCommit) OldTermCommitJSON {
	return OldTermCommitJSON{Seconds: c.At.Duration().Seconds(), Event: uint64(c.Event), Server: uint16(c.Leader), Text: c.String()}
}

// LikelyCauseOf returns the commit that v is blamed on, or nil.
func LikelyCauseOf(commits []cluster.OldTermCommit, v *check.Violation) *OldTermCommitJSON {
	cause := failure.FindLikelyCause(commits, v)
	if cause == nil {
		return nil
	}
	return new(NewOldTermCommitJSON(&cause.Commit))
}
