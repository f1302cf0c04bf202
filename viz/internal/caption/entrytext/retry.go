package entrytext

import (
	"fmt"
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// applications has the committed copies of one write, and tells which of them took effect.
type applications struct {
	// copies has the applied entries of the write, by index. The first one has taken effect.
	copies []*cluster.Execution
	// repeated has the indexes of the later ones that some server has not skipped.
	repeated []raft.Index
}

// String returns "applied once at index 12", or "applied twice".
func (a applications) String() string {
	if len(a.repeated) > 0 {
		return "applied " + times(1+len(a.repeated))
	}
	return fmt.Sprintf("applied once at index %d", a.copies[0].Index)
}

func times(n int) string {
	if n == 2 {
		return "twice"
	}
	return strconv.Itoa(n) + " times"
}

func hasRequest(e *raft.Entry, c *kv.Command) bool {
	own := facts.CommandOf(e)
	return own.Client == c.Client && own.Seq == c.Seq
}
