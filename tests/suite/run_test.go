package suite

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// restartWithAnEntry leaves a leader whose log has only an entry of an earlier term, unless it adds one
// of its own. It returns the index of that entry.
func restartWithAnEntry(r *run) raft.Index {
	index := r.commit(r.newUsers(1)[0], r.test.Servers)
	r.do(script.Crash{Servers: allServers})
	r.do(script.Restart{Servers: allServers})
	r.oneLeader()
	return index
}

func TestAStallNamesTheMissingEntryOfTheLeadersTerm(t *testing.T) {
	const cause = "has no entry of term"
	for name, c := range map[string]struct {
		without []string
		then    func(r *run, index raft.Index)
		says    string
		blames  bool
	}{
		"the checker finds the stall": {
			without: []string{"leader-noop"},
			then:    func(r *run, _ raft.Index) { r.wait(time.Minute) },
			says:    "violation of progress", blames: true,
		},
		"the test finds the stall": {
			without: []string{"leader-noop"},
			then:    func(r *run, index raft.Index) { r.awaitApplied(index, 3, time.Millisecond) },
			says:    "was applied by 0 servers", blames: true,
		},
		"the failure isn't a stall": {
			without: []string{"leader-noop"},
			then:    func(r *run, _ raft.Index) { r.expectNoLeader() },
			says:    "without a majority",
		},
		"the leader has an entry of its term": {
			then: func(r *run, index raft.Index) { r.awaitApplied(index+100, 3, time.Millisecond) },
			says: "was applied by 0 servers",
		},
	} {
		t.Run(name, func(t *testing.T) {
			test := Test{Servers: 3, Without: c.without, play: func(r *run) { c.then(r, restartWithAnEntry(r)) }}
			_, err := test.Run(ours, 1)
			expect.Contains(t, "error", fmt.Sprint(err), c.says)
			if blames := strings.Contains(fmt.Sprint(err), cause); blames != c.blames {
				t.Errorf("the error blames a missing entry (%q): got %t, want %t; error: %v", cause, blames, c.blames, err)
			}
		})
	}
}
