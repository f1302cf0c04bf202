package sim

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

func hasPayload[T any](m cluster.MessageView) bool {
	_, ok := m.Payload.(T)
	return ok
}

func TestReportNamesADroppedMessage(t *testing.T) {
	for kind, matches := range map[string]func(cluster.MessageView) bool{
		"RequestVote":        hasPayload[*raft.RequestVote],
		"AppendEntriesReply": hasPayload[*raft.AppendEntriesReply],
		"request":            hasPayload[*kv.Request],
		"reply":              hasPayload[*kv.Reply],
	} {
		t.Run(kind, func(t *testing.T) {
			var m cluster.MessageView
			out := failure(t, func(c *TestCluster) {
				c.Client().StartPut("x", "a")
				c.Until(func() bool { return slices.ContainsFunc(c.View().InFlight, matches) })
				inFlight := c.View().InFlight
				m = inFlight[slices.IndexFunc(inFlight, matches)]
				c.Do("drop %v", m.ID)
				c.t.Errorf("an assertion of the user")
			})

			unwrapped := strings.Join(strings.Fields(out), " ")
			from, to := strings.ToUpper(m.From.String()), strings.ToUpper(m.To.String())
			contains(t, "the report", unwrapped, fmt.Sprintf("Message %d (%s from %s to %s) is dropped", m.ID, kind, from, to))
		})
	}
}
