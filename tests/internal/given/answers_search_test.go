package given

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/raft/core"
)

// state is a cluster after a restart of all servers. logs has a digit for each entry, and commas
// between the sorted logs.
type state struct {
	logs string
	term raft.Term
}

func (st state) String() string {
	return fmt.Sprintf("logs %q (a digit is an entry's term) in term %d", strings.Split(st.logs, ","), st.term)
}

// reign lets a candidate time out, on the real machines and without the simulator. If it wins, it
// appends so many entries, and replicates its log one entry at a time. The result has each log that
// each server had on the way, or is nil if the candidate loses.
func reign(st state, candidate, appends int) [][]string {
	type message struct {
		to int
		ev raft.Event
	}
	logs := strings.Split(st.logs, ",")
	nodes, seen := make([]raft.Machine, len(logs)), make([][]string, len(logs))
	deliver := func(queue ...message) {
		for ; len(queue) > 0; queue = queue[1:] {
			var out raft.Effects
			k := queue[0].to
			nodes[k].Step(queue[0].ev, &out)
			for _, save := range out.Saves {
				if queue = append(queue, message{k, &raft.Saved{Seq: save.Seq}}); save.From > 0 {
					logs[k] = logs[k][:save.From-1]
					for _, e := range save.Entries {
						logs[k] += string(rune('0' + e.Term))
					}
					seen[k] = append(seen[k], logs[k])
				}
			}
			for _, send := range out.Sends {
				queue = append(queue, message{int(send.To) - 1, &raft.Deliver{From: raft.ID(k + 1), Msg: send.Msg}})
			}
		}
	}
	for k, log := range logs {
		start := &raft.Start{
			ID: raft.ID(k + 1), Servers: script.FirstServers(len(logs)), Timing: script.DefaultConfig().Timing,
			State: raft.HardState{Term: st.term}, Without: []string{"leader-noop", "pre-vote", "leader-stickiness", "batching"},
		}
		for i, term := range termsOf(log) {
			start.Log = append(start.Log, raft.Entry{Index: raft.Index(i + 1), Term: term})
		}
		nodes[k], seen[k] = core.New(), []string{log}
		deliver(message{k, start})
	}
	deliver(message{candidate, &raft.TimerFired{Key: raft.TimerElection}})
	var status raft.Status
	if nodes[candidate].Inspect(&status); status.Role != raft.Leader {
		return nil
	}
	for i := range appends {
		deliver(message{candidate, &raft.Propose{Proposals: []raft.Proposal{{Handle: raft.Handle(i + 1), Data: []byte("x")}}}})
	}
	return seen
}

func termsOf(log string) (terms []raft.Term) {
	for _, digit := range log {
		terms = append(terms, raft.Term(digit-'0'))
	}
	return terms
}

// successors returns all states after one more term: any leader, and any progress of each disk.
func successors(st state, appends int) map[state]bool {
	next := map[state]bool{}
	var combine func(chosen []string, rest [][]string)
	combine = func(chosen []string, rest [][]string) {
		if len(rest) == 0 {
			next[state{strings.Join(slices.Sorted(slices.Values(chosen)), ","), st.term + 1}] = true
			return
		}
		for _, log := range rest[0] {
			combine(append(chosen, log), rest[1:])
		}
	}
	logs := strings.Split(st.logs, ",")
	for k := range logs {
		if k > 0 && logs[k] == logs[k-1] {
			continue
		}
		if seen := reign(st, k, appends); seen != nil {
			combine(nil, seen)
		}
	}
	return next
}

type bounded struct {
	state
	terms int
}

// search caches the results of its methods.
type search struct {
	knownSurvivors, knownWinners map[bounded]string
	knownWins                    map[candidacy]bool
}

// candidacy is a server that starts an election in a state.
type candidacy struct {
	state
	server int
}

// wins reports whether a server wins the next term.
func (s *search) wins(st state, server int) bool {
	c := candidacy{st, server}
	won, ok := s.knownWins[c]
	if !ok {
		won = reign(st, server, 0) != nil
		s.knownWins[c] = won
	}
	return won
}

// survivors returns the entries that every leader of the next terms has. A leader that lacks an
// entry removes it from all logs, so no other entry is safe.
func (s *search) survivors(st state, terms int) string {
	if log, ok := s.knownSurvivors[bounded{st, terms}]; ok {
		return log
	}
	var leaders []string
	for k, log := range strings.Split(st.logs, ",") {
		if !slices.Contains(leaders, log) && s.wins(st, k) {
			leaders = append(leaders, log)
		}
	}
	if terms > 1 {
		for next := range successors(st, 1) {
			leaders = append(leaders, s.survivors(next, terms-1))
		}
	}
	common := leaders[0]
	for _, log := range leaders {
		for !strings.HasPrefix(log, common) {
			common = common[:len(common)-1]
		}
	}
	s.knownSurvivors[bounded{st, terms}] = common
	return common
}

// winners returns the logs that can lead in the next terms. Only their entries can be committed.
func (s *search) winners(st state, terms int) string {
	if logs, ok := s.knownWinners[bounded{st, terms}]; ok {
		return logs
	}
	logs := ""
	for k, log := range strings.Split(st.logs, ",") {
		if s.wins(st, k) {
			logs += "," + log
		}
	}
	if terms > 1 {
		for next := range successors(st, 1) {
			logs += s.winners(next, terms-1)
		}
	}
	s.knownWinners[bounded{st, terms}] = logs
	return logs
}

func TestAnswersAgreeWithAnExhaustiveSearch(t *testing.T) {
	for _, c := range []struct {
		servers int
		appends []int // the most entries of each term before the question
		ahead   int   // terms after it
	}{
		{3, []int{2, 1, 1, 1, 1}[:slow.Count(2, 5)], 3},
		{4, []int{2, 1, 1}[:slow.Count(1, 3)], 2},
		{5, []int{2, 1, 1}[:slow.Count(1, 3)], 2},
	} {
		t.Run(fmt.Sprint(c.servers, " servers"), func(t *testing.T) {
			states := map[state]bool{{logs: strings.Repeat(",", c.servers-1)}: true}
			for _, appends := range c.appends {
				next := map[state]bool{}
				for st := range states {
					maps.Copy(next, successors(st, appends))
				}
				states = next
			}
			found := &search{knownSurvivors: map[bounded]string{}, knownWinners: map[bounded]string{}, knownWins: map[candidacy]bool{}}
			counts := tally{}
			for st := range states {
				compare(t, found, st, c.ahead, counts)
			}
			t.Logf("%d states, %d searched; answers by kind: %v", len(states), len(found.knownSurvivors), counts)
			counts.mostlyDecided(t, 2)
		})
	}
}

// compare asks each different question about a state. The search for lost entries goes some terms ahead.
func compare(t *testing.T, found *search, st state, ahead int, counts tally) {
	survivors := found.survivors(st, ahead)
	logs, sc := strings.Split(st.logs, ","), &script.Scenario{Config: script.DefaultConfig()}
	c := &sc.Config
	c.Servers, c.Clients, c.Workload, c.Given.Terms = len(logs), 0, script.NoWorkload, map[raft.ID]raft.Term{}
	for k, log := range logs {
		c.Given.Logs, c.Given.Terms[raft.ID(k+1)] = append(c.Given.Logs, termsOf(log)), st.term
	}
	s, asked := start(t, sc), map[string]bool{}
	check := func(key string, f script.Fact, possible bool) {
		if asked[key] {
			return
		}
		asked[key] = true
		if a := counts.ask(t, s, f); a.Decision != cluster.NotDecided && (a.Decision == cluster.Yes) != possible {
			t.Fatalf("%v: %s\ngot %v\nwant the opposite answer, which the exhaustive search finds", st, a.Question, &a)
		} else if a.Decision == cluster.NotDecided && possible {
			counts["not decided, but possible"]++
		}
	}
	for k, log := range logs {
		check("server "+log, script.Fact{Kind: script.FactElectable, Server: raft.ID(k + 1)}, found.wins(st, k))
		for i, term := range termsOf(log) {
			if !asked[log[:i+1]] {
				a, err := s.Committable(raft.Index(i+1), term)
				if err != nil {
					t.Fatalf("%v: asking whether entry %d of term %d can be committed: %v", st, i+1, term, err)
				}
				counts["commit "+string(a.Decision)]++
				leads := func(terms int) bool { return strings.Contains(found.winners(st, terms), ","+log[:i+1]) }
				switch {
				case a.Decision == cluster.No:
					if leads(2) {
						t.Fatalf("%v: %s\ngot %v\nbut the search elects a server with the entry within two terms", st, a.Question, &a)
					}
				case a.Decision == cluster.Yes && !leads(1):
					t.Fatalf("%v: %s\ngot %v\nbut in the search, no server with the entry wins the next term", st, a.Question, &a)
				case a.Decision != cluster.Yes && leads(1):
					t.Fatalf("%v: %s\ngot %v\nwant yes, since a server with the entry wins the next term in the search", st, a.Question, &a)
				}
			}
			check(log[:i+1], script.Fact{Kind: script.FactSafe, N: i + 1, Term: term}, !strings.HasPrefix(survivors, log[:i+1]))
		}
	}
}
