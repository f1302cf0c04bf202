package practice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// random is a source of numbers that is the same on every platform.
type random struct{ seed, count uint64 }

// below draws a number from 0 to n-1. The two constants are arbitrary, but a change alters all questions.
func (r *random) below(n int) int {
	r.count++
	return int(netsim.Below(netsim.Mix(netsim.Mix(r.seed, 0x9e3779b97f4a7c15)^r.count, 0x8ebc6af09c88c6e3), uint64(n)))
}

// shuffledServers returns the IDs from 1 to n in random order.
func (r *random) shuffledServers(n int) []raft.ID {
	ids := script.FirstServers(n)
	for i := range ids {
		k := r.below(i + 1)
		ids[i], ids[k] = ids[k], ids[i]
	}
	return ids
}

// latency is that of each message. The waits of a history are multiples of it.
const latency = 8 * time.Millisecond

// config returns the settings of all runs: a perfect network, and one client without a workload.
func config(servers int) script.Config {
	c := script.DefaultConfig()
	c.Servers = servers
	c.Clients = 1
	c.Workload = script.NoWorkload
	c.Latency = netsim.Exactly(latency)
	return c
}

// history is a random run from empty logs. It proves that its last logs are possible.
type history struct {
	session *cluster.Session
	*random
	story []string // the events of each term, for the answer
	err   error    // the first one
}

// newHistory plays three to five terms.
func newHistory(code cluster.Code, r *random, servers int) (*history, error) {
	// As in Figure 2 of the paper, and only the steps start elections.
	c := config(servers)
	rules := code.RuleNames()
	isUnknown := func(name string) bool { return !slices.Contains(rules, name) }
	c.Without = slices.DeleteFunc([]string{rulename.LeaderNoop, rulename.PreVote, rulename.LeaderStickiness}, isUnknown)
	c.Timing.ElectionMin, c.Timing.ElectionMax = time.Hour, 2*time.Hour
	s, err := cluster.Open(code, &script.Scenario{Config: c}, cluster.Options{Trace: -1})
	if err != nil {
		return nil, err
	}

	h := &history{session: s, random: r}
	h.do("note All logs start empty. In this run, leaders append no no-op entry.")
	for range 3 + r.below(3) {
		h.playTerm(servers)
	}
	h.do("note These are the logs of the question.")
	return h, h.err
}

// do performs a line of a scenario.
func (h *history) do(format string, args ...any) {
	_, err := h.session.Do(fmt.Sprintf(format, args...))
	h.err = cmp.Or(h.err, err)
}

// connect leaves the servers of a group connected to each other, and to no other server.
func (h *history) connect(group []raft.ID) {
	if len(group) == h.session.Config().Servers {
		h.do("heal")
	} else {
		h.do("partition %s", strings.Trim(fmt.Sprint(group), "[]"))
	}
}

// playTerm elects a leader, which reaches fewer and fewer servers and then crashes. So its entries
// reach different servers, and the logs diverge as in Figure 7 of the paper.
func (h *history) playTerm(servers int) {
	// group has the leader first, and then the followers that it still reaches.
	group := h.shuffledServers(servers)
	canWin := func(id raft.ID) bool {
		wins, _ := h.session.Holds(script.Fact{Kind: script.FactElectable, Server: id})
		return wins
	}
	k := max(slices.IndexFunc(group, canWin), 0)
	group[0], group[k] = group[k], group[0]
	leader := group[0]
	h.do("heal")
	h.do("timeout %v", leader)
	h.session.Advance(5 * latency / 2) // the votes have arrived, but no message of the new leader
	if h.session.Glance(leader).Role != raft.Leader {
		h.err = cmp.Or(h.err, fmt.Errorf("this Raft does not elect S%d, although a majority should vote for it", leader))
	}

	term := h.session.Glance(leader).Term
	text := "" // the events after the election
	// After the first term, a leader reaches at most a bare majority. It may first repair the logs of these
	// followers, and then lose them too.
	if term > 1 {
		group = group[:1+h.below(raft.Quorum(servers))]
		h.connect(group)
		if len(group) > 1 && h.below(2) == 0 {
			before := logsOf(h.session)
			h.session.Advance(12 * latency)
			if !slices.EqualFunc(before, logsOf(h.session), slices.Equal) {
				text += " Its older entries reach " + reached(group) + "."
			}
			group = group[:1]
		}
	}

	// The leader appends one or two entries.
	for range 1 + h.below(2) {
		h.connect(group)
		h.do("put c1 x %d via %v", term, leader)
		h.session.Advance(14 * latency)
		for i := 0; i < 100 && h.session.Busy(1); i++ {
			h.session.Advance(latency)
		}
		text += fmt.Sprintf(" It appends entry %d, and sends its log up to there to %s.", h.session.Glance(leader).Stored, reached(group))
		group = group[:1+h.below(len(group))]
	}

	h.story = append(h.story, fmt.Sprintf("S%d wins term %d.%s", leader, term, text))
	h.do("note S%d has won term %d.%s Then it crashes and restarts.", leader, term, text)
	h.connect(group[:1])
	h.do("crash %v", leader)
	h.do("restart %v", leader)
}

// reached names the followers in a leader's group.
func reached(group []raft.ID) string {
	return cmp.Or(words.Names(slices.Sorted(slices.Values(group[1:]))), "no follower")
}

// logsOf returns the terms on all disks.
func logsOf(s *cluster.Session) [][]raft.Term {
	logs := make([][]raft.Term, s.Config().Servers)
	for k, id := range script.FirstServers(len(logs)) {
		for i := range s.Glance(id).Stored {
			term, _ := s.OnDisk(id, i+1)
			logs[k] = append(logs[k], term)
		}
	}
	return logs
}
