package practice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/rulename"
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

// latency is that of each message.
const latency = 8 * time.Millisecond

// The waits of a history. A change of them can alter the questions.
const (
	roundTrip    = 2 * latency
	electionWait = roundTrip + latency/2  // the votes have arrived, but no message of the new leader
	repairWait   = 6 * roundTrip          // the leader goes back in the logs of its followers, and sends its entries
	putWait      = repairWait + roundTrip // the same, with the client's request and reply
	maxReplyWait = 50 * roundTrip         // in addition, for a client that gets no reply
)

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

// group is a leader with the followers that it still reaches.
type group struct {
	leader    raft.ID
	followers []raft.ID // in random order
}

// keep returns the group with only its first n followers.
func (g group) keep(n int) group { return group{g.leader, g.followers[:n]} }

func (g group) followerNames() string {
	return cmp.Or(words.Names(slices.Sorted(slices.Values(g.followers))), "no follower")
}

// connect leaves the servers of a group connected to each other, and to no other server.
func (h *history) connect(g group) {
	ids := append([]raft.ID{g.leader}, g.followers...)
	if len(ids) == h.session.Config().Servers {
		h.do("heal")
	} else {
		h.do("partition %s", strings.Trim(fmt.Sprint(ids), "[]"))
	}
}

// playTerm elects a leader, which reaches fewer and fewer servers and then crashes. So its entries
// reach different servers, and the logs diverge as in Figure 7 of the paper. For example, S3 sends its first
// entry to S1 and S5, and its second one only to S5.
func (h *history) playTerm(servers int) {
	g := h.elect(servers)
	term := h.session.Glance(g.leader).Term
	text := "" // the events after the election

	// After the first term, a leader reaches at most a bare majority. It may first repair the logs of these
	// followers, and then lose them too.
	if term > 1 {
		g = g.keep(h.below(raft.Quorum(servers)))
		h.connect(g)
		if len(g.followers) > 0 && h.below(2) == 0 {
			text += h.repairLogs(g)
			g = g.keep(0)
		}
	}

	// The leader appends one or two entries, and may lose followers after each.
	for range 1 + h.below(2) {
		text += h.appendEntry(g, term)
		g = g.keep(h.below(len(g.followers) + 1))
	}

	h.story = append(h.story, fmt.Sprintf("S%d wins term %d.%s", g.leader, term, text))
	h.do("note S%d has won term %d.%s Then it crashes and restarts.", g.leader, term, text)
	h.connect(g.keep(0))
	h.do("crash %v", g.leader)
	h.do("restart %v", g.leader)
}

// elect heals the network, and elects a random one of the servers that can win.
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
		h.err = cmp.Or(h.err, fmt.Errorf("this Raft does not elect S%d, although a majority should vote for it", g.leader))
	}
	return g
}

// repairLogs lets a leader send its older entries. It returns a sentence, or "" if no log changes.
func (h *history) repairLogs(g group) string {
	before := logsOf(h.session)
	h.session.Advance(repairWait)
	if slices.EqualFunc(before, logsOf(h.session), slices.Equal) {
		return ""
	}
	return " Its older entries reach " + g.followerNames() + "."
}

// appendEntry lets a leader append an entry and send it to its group. It returns a sentence.
func (h *history) appendEntry(g group, term raft.Term) string {
	h.connect(g)
	h.do("put c1 x %d via %v", term, g.leader)
	h.session.Advance(putWait)
	for waited := time.Duration(0); waited < maxReplyWait && h.session.Busy(1); waited += latency {
		h.session.Advance(latency)
	}
	return fmt.Sprintf(" It appends entry %d, and sends its log up to there to %s.", h.session.Glance(g.leader).Stored, g.followerNames())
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
