package practice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/internal/rulename"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/origin"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// random generates the same pseudorandom numbers on every platform.
type random struct{ seed, count uint64 }

// below returns a number in [0, n). The two constants are arbitrary, but changing them changes every question.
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

// latency is the fixed message latency.
const latency = 8 * time.Millisecond

// How long a history waits at each step. Changing these can change the questions.
const (
	roundTrip    = 2 * latency
	electionWait = roundTrip + latency/2  // the votes have arrived, but the new leader's messages haven't
	repairWait   = 6 * roundTrip          // the leader backs up through its followers' logs and sends its entries
	putWait      = repairWait + roundTrip // the same, plus the client's request and reply
	maxReplyWait = 50 * roundTrip         // extra time for a client that hasn't had a reply
)

// config returns the settings for every run: a perfect network, and one client without a workload.
func config(servers int) script.Config {
	c := script.DefaultConfig()
	c.Servers = servers
	c.Clients = 1
	c.Workload = script.NoWorkload
	c.Latency = netsim.Exactly(latency)
	return c
}

// history is a random run that starts from empty logs, and so proves that its final logs are possible.
type history struct {
	session *cluster.Session
	*random
	story []origin.RoundText // a description of each term, for the answer
	err   error              // the first error
}

// newHistory plays three to five terms.
func newHistory(code cluster.Code, r *random, servers int) (*history, error) {
	// Use plain Figure 2 Raft, with timeouts so long that only our actions start elections.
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
	h.do("note All logs start empty. In this run, a new leader doesn't append a no-op.")
	for range 3 + r.below(3) {
		h.playTerm(servers)
	}
	h.do("note These are the logs in the question.")
	return h, h.err
}

// do performs one scenario action.
func (h *history) do(format string, args ...any) {
	_, err := h.session.Do(fmt.Sprintf(format, args...))
	h.err = cmp.Or(h.err, err)
}

// group is a leader and the followers that it can still reach.
type group struct {
	leader    raft.ID
	followers []raft.ID // in random order
}

// keep returns the group with only its first n followers.
func (g group) keep(n int) group { return group{g.leader, g.followers[:n]} }

// connect partitions g's servers off from the rest.
func (h *history) connect(g group) {
	ids := append([]raft.ID{g.leader}, g.followers...)
	if len(ids) == h.session.Config().Servers {
		h.do("heal")
	} else {
		h.do("partition %s", strings.Trim(fmt.Sprint(ids), "[]"))
	}
}

// playTerm elects a leader that can reach fewer and fewer servers and then crashes, so that the logs diverge as in
// Figure 7 of the paper. For example, S3 sends its first entry to S1 and S5, but its second only to S5.
func (h *history) playTerm(servers int) {
	before := logsOf(h.session)
	g := h.elect(servers)
	term := h.session.Glance(g.leader).Term

	// After the first term, a leader reaches at most a bare majority. It may first repair the logs of these
	// followers, and then lose them too.
	if term > 1 {
		g = g.keep(h.below(raft.Quorum(servers)))
		h.connect(g)
		if len(g.followers) > 0 && h.below(2) == 0 {
			h.session.Advance(repairWait)
			g = g.keep(0)
		}
	}

	// The leader appends one or two entries, and may lose followers after each.
	for range 1 + h.below(2) {
		h.appendEntry(g, term)
		g = g.keep(h.below(len(g.followers) + 1))
	}

	// Every server got the vote request, so all of them are in this term.
	round := origin.Round{Term: term, Leader: g.leader, Logs: logsOf(h.session)}
	text := round.Text(before, slices.Repeat([]raft.Term{term}, servers), nil)
	h.story = append(h.story, text)
	h.do("note %v Then it crashes and restarts.", text)
	h.connect(g.keep(0))
	h.do("crash %v", g.leader)
	h.do("restart %v", g.leader)
}

// elect heals the network and elects a random electable server.
func (h *history) elect(servers int) group {
	ids := h.shuffledServers(servers)
	canWin := func(id raft.ID) bool {
		wins, _ := h.session.Holds(script.Fact{Kind: script.FactElectable, Server: id})
		return wins
	}
	if k := slices.IndexFunc(ids, canWin); k > 0 {
		ids[0], ids[k] = ids[k], ids[0]
	}
	g := group{leader: ids[0], followers: ids[1:]}

	h.connect(g)
	h.do("timeout %v", g.leader)
	h.session.Advance(electionWait)
	if h.session.Glance(g.leader).Role != raft.Leader {
		h.err = cmp.Or(h.err, fmt.Errorf("this Raft didn't elect S%d, even though a majority should vote for it", g.leader))
	}
	return g
}

// appendEntry has the leader append an entry and send it to its group.
func (h *history) appendEntry(g group, term raft.Term) {
	h.connect(g)
	h.do("put c1 x %d via %v", term, g.leader)
	h.session.Advance(putWait)
	for waited := time.Duration(0); waited < maxReplyWait && h.session.Busy(1); waited += latency {
		h.session.Advance(latency)
	}
}

// logsOf returns each server's log on disk, as a list of terms.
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
