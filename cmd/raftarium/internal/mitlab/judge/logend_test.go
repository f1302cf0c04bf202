package judge

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// slice gives a server a state whose log has the given terms, of which the first keep are unchanged.
func (r *run) slice(server, role, term, keep int, terms []int) *run {
	s := &tape.State{Term: term, Role: role, Vote: tape.None, Keep: keep}
	for _, entryTerm := range terms[keep:] {
		s.Entries = append(s.Entries, tape.Entry{Term: entryTerm, Command: "a"})
	}
	return r.add(tape.Event{Kind: tape.Change, Server: server, State: s})
}

// campaign lets a server win a term with a RequestVote that names the last of terms.
func (r *run) campaign(server, term int, terms []int) *run {
	r.send(server, tape.Message{RPC: tape.RequestVote, To: 2, Request: tape.None, Term: term, Index: len(terms), IndexTerm: terms[len(terms)-1]})
	return r.send(2, tape.Message{RPC: tape.RequestVote, To: server, Request: r.messages - 1, Term: term, OK: true})
}

// withLeader returns a run in which S1 leads term 1, and its request confirms how the probe reads its log of length n.
func withLeader(n int) (r *run, terms []int) {
	terms = slices.Repeat([]int{1}, n)
	r = newRun().vote(tape.RequestVote, 2, 0, 1)
	return r.slice(0, tape.Leader, 1, 0, terms).replicate(0, n-1), terms
}

func verdictOf(r *run) (rule string, logUnread bool) {
	v := Check(r.events, true, nil)
	if v.Failure != nil {
		rule = v.Failure.Finding.Rule
	}
	return rule, slices.Contains(v.Unread, "log") && v.UnreadLog != ""
}

func TestLeftoverElementsAreBlamedOnlyIfARequestCountsThem(t *testing.T) {
	for seed := range uint64(200) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			r, terms := withLeader(3 + random.IntN(8))
			end := 1 + random.IntN(len(terms)-1)
			terms[end-1] = 2
			r.slice(0, tape.Follower, 2, end-1, terms)
			if random.IntN(2) == 0 {
				r.add(tape.Event{Kind: tape.Boot, N: 3}).slice(0, tape.Follower, 2, 0, terms)
			}

			announced := []int{0, end, len(terms)}[random.IntN(3)] // 0 means that it doesn't campaign
			if announced > 0 {
				r.slice(0, tape.Candidate, 3, len(terms), terms).campaign(0, 3, terms[:announced])
			}

			wantRule := ""
			if announced > end {
				wantRule = LogMatching
			}
			rule, unread := verdictOf(r)
			input := fmt.Sprintf("terms %v with leftovers after index %d, lastLogIndex %d (0: no RequestVote)", terms, end, announced)
			expect.Equal(t, input+": broken rule", rule, wantRule)
			expect.Equal(t, input+": the log is reported as unreadable", unread, wantRule == "")
		})
	}
}

func TestALeaderMayReplaceOnlyElementsAfterItsLastLogIndex(t *testing.T) {
	for announced, wantRule := range map[int]string{2: "", 3: AppendOnly} {
		r, terms := withLeader(3)
		r.slice(0, tape.Candidate, 2, 3, terms).campaign(0, 2, terms[:announced])
		r.slice(0, tape.Leader, 2, 3, terms).heartbeat(0, 2)
		r.slice(0, tape.Leader, 2, 2, []int{1, 1, 2})
		rule, unread := verdictOf(r)
		expect.Equal(t, fmt.Sprintf("replacing index 3 after announcing lastLogIndex %v: broken rule", announced), rule, wantRule)
		expect.Equal(t, fmt.Sprintf("replacing index 3 after announcing lastLogIndex %v: the log is reported as unreadable", announced), unread, wantRule == "")
	}
}

func TestARestartDoesNotExcuseAMismatchedLog(t *testing.T) {
	r, _ := withLeader(3)
	mismatched := []int{1, 2, 1}
	r.slice(1, tape.Follower, 2, 0, mismatched)
	r.add(tape.Event{Kind: tape.Boot, Server: 1, N: 3}).slice(1, tape.Follower, 2, 0, mismatched)
	if rule, _ := verdictOf(r); rule != LogMatching {
		t.Errorf("after a restart with the terms 1 2 1: got the broken rule %q, want %q", rule, LogMatching)
	}
}
