package failure

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// slowRaft is a correct Raft whose leaders go back by one entry after each refusal.
type slowRaft struct{ raft.Machine }

func (m slowRaft) Step(ev raft.Event, out *raft.Effects) {
	m.Machine.Step(ev, out)
	for _, s := range out.Sends {
		if reply, ok := s.Msg.(*raft.AppendEntriesReply); ok && !reply.Success {
			reply.ConflictTerm = 0
			reply.ConflictIndex = reply.Index
		}
	}
}

// slowClient is a correct client that waits 5 s for a reply.
type slowClient struct{ kv.Client }

func (c slowClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		longer := *start
		longer.Timing.Timeout = 5 * time.Second
		ev = &longer
	}
	c.Client.Step(ev, out)
}

func TestReportNotesStrictLimitsOnlyForSlowCorrectCode(t *testing.T) {
	ours := builtin.Code()
	withSlowRaft, withSlowClient := ours, ours
	withSlowRaft.Raft.New = func() raft.Machine { return slowRaft{ours.Raft.New()} }
	withSlowClient.Client.New = func() kv.Client { return slowClient{ours.Client.New()} }
	const s3Behind = "servers 3\nclients 5\nworkload append\nlatency 2ms\nfor 7s\nat 0s timeout s1\nat 0s crash s3\nat 2s load none\n"
	const deadServers = "servers 5\nclients 1\nworkload none\nfor 4s\nat 0s timeout s5\nat 0s crash s1 s2\nat 1s put c1 x a\n"

	for name, c := range map[string]struct {
		code           cluster.Code
		scenario, want string
	}{
		"a slow Raft":         {withSlowRaft, s3Behind + "at 4s crash s1\nat 4s restart s3\nat 4s put c1 x a\n", "because this Raft declares rules"},
		"a slow client":       {withSlowClient, deadServers, "because this client declares rules"},
		"a broken Raft":       {ours, "snapshot 100\nwithout send-snapshot\n" + s3Behind + "at 2s restart s3\n", ""},
		"a broken client":     {ours, "without retry-elsewhere\n" + deadServers, ""},
		"too short a timeout": {ours, "latency 200ms\nfor 2s\n", ""},
	} {
		t.Run(name, func(t *testing.T) {
			var got strings.Builder
			for _, section := range Examine(t.Context(), lastViolationWith(t, c.code, c.scenario)).Waits {
				for _, row := range section.Rows {
					got.WriteString(row.Text + "\n")
				}
			}
			hasNote := strings.Contains(got.String(), "The time limits are strict")
			if got.Len() == 0 {
				t.Fatalf("got no description of the stall, want one for:\n%s", c.scenario)
			}
			if want := c.want != ""; hasNote != want {
				t.Errorf("the report says \"The time limits are strict\": got %v, want %v in:\n%s", hasNote, want, &got)
			}
			expect.Contains(t, "the description of the stall", got.String(), c.want)
		})
	}
}
