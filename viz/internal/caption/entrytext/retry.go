package entrytext

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// appliedCopies records the committed copies of one write, and which of them took effect.
type appliedCopies struct {
	// copies lists the write's executions in index order. The first one took effect.
	copies []*cluster.Execution
	// repeated lists the indexes of later copies that some server failed to skip.
	repeated []raft.Index
}

// String returns "applied once at index 12", or "applied twice".
func (a appliedCopies) String() string {
	if len(a.repeated) > 0 {
		return "applied " + words.Times(1+len(a.repeated))
	}
	return fmt.Sprintf("applied once at index %d", a.copies[0].Index)
}

func hasRequest(e *raft.Entry, c *kv.Command) bool {
	own := facts.CommandOf(e)
	return own.Client == c.Client && own.Seq == c.Seq
}
