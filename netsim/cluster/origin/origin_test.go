package origin

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/subtests"
	"raftarium/raft"
)

// picture reads logs such as "1 1 | 1 | ", without current terms.
func picture(text string) (p Target) {
	for row := range strings.SplitSeq(text, "|") {
		var log []raft.Term
		for _, word := range strings.Fields(row) {
			log = append(log, raft.Term(word[0]-'0'))
		}
		p.Logs = append(p.Logs, log)
	}
	return p
}

// upToDate is the election restriction, written apart from mayVote.
func upToDate(candidate, voter []raft.Term) bool {
	end := func(log []raft.Term) []int {
		if len(log) == 0 {
			return nil
		}
		return []int{int(log[len(log)-1]), len(log)}
	}
	return slices.Compare(end(candidate), end(voter)) >= 0
}

func startsWith(log, prefix []raft.Term) bool {
	return slices.Equal(log[:min(len(log), len(prefix))], prefix)
}

// checkRun returns an error unless the run of a result follows Figure 2 and ends with a picture.
func checkRun(p Target, r Result) error {
	logs, term := make([][]raft.Term, len(p.Logs)), raft.Term(0)
	for _, round := range r.Run {
		before, after := logs[round.Leader-1], round.Logs[round.Leader-1]
		appendsOwn := startsWith(after, before) && !slices.ContainsFunc(after[len(before):], func(t raft.Term) bool { return t != round.Term })
		switch {
		case round.Term <= term:
			return fmt.Errorf("term %d follows term %d, want rising terms", round.Term, term)
		case r.Terms[round.Leader-1] < round.Term:
			return fmt.Errorf("S%d leads term %d, but ends in the lower term %d", round.Leader, round.Term, r.Terms[round.Leader-1])
		case !appendsOwn:
			return fmt.Errorf("the leader of term %d changes its log from %v to %v, want only its own entries appended", round.Term, before, after)
		}
		votes := 0
		for i, log := range round.Logs {
			takesPart := r.Terms[i] >= round.Term
			if takesPart && upToDate(before, logs[i]) {
				votes++
			}
			received := takesPart && startsWith(after, log) && !startsWith(logs[i], log)
			if !slices.Equal(log, logs[i]) && !received {
				return fmt.Errorf("S%d's log changes from %v to %v in term %d, which the leader's log %v can't explain", i+1, logs[i], log, round.Term, after)
			}
		}
		if 2*votes <= len(logs) {
			return fmt.Errorf("the leader of term %d has only %d of %d votes, want a majority", round.Term, votes, len(logs))
		}
		logs, term = round.Logs, round.Term
	}
	if !slices.EqualFunc(logs, p.Logs, slices.Equal) {
		return fmt.Errorf("the run ends with the logs %v, want %v", logs, p.Logs)
	}
	return nil
}

// randomRun plays some terms of Figure 2, and returns the disks at the end.
func randomRun(r *rand.Rand, servers int, terms raft.Term) Target {
	logs := make([][]raft.Term, servers)
	var committed []raft.Term
	for term := raft.Term(1); term <= terms; term++ {
		leader, votes := r.IntN(servers), 0
		for _, log := range logs {
			if upToDate(logs[leader], log) {
				votes++
			}
		}
		if 2*votes <= servers {
			continue
		}
		own := slices.Concat(logs[leader], slices.Repeat([]raft.Term{term}, r.IntN(3)))
		logs[leader] = own
		complete := 0
		for i := range logs {
			if sent := own[:r.IntN(len(own)+1)]; !startsWith(logs[i], sent) {
				logs[i] = sent
			}
			if slices.Equal(logs[i], own) {
				complete++
			}
		}
		if 2*complete > servers && lastTerm(own) == term {
			committed = own
		}
	}
	return Target{Logs: logs, Terms: slices.Repeat([]raft.Term{terms}, servers), Committed: committed}
}

func TestLogsOfARunAreNeverImpossible(t *testing.T) {
	const runs = 400
	decided := 0
	for seed := range uint64(runs) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			p := randomRun(r, 2+r.IntN(4), raft.Term(1+r.IntN(5)))
			if seed%2 == 0 {
				p.Terms = nil
			}
			result := Decide(p)
			if result.Impossible {
				t.Fatalf("%+v comes from a legal run, but Decide calls it impossible: %s", p, result.Reason)
			}
			if !result.Possible {
				return
			}
			decided++
			if err := checkRun(p, result); err != nil {
				t.Fatalf("Decide(%+v) gives an illegal run: %v\nrun: %+v", p, err, result.Run)
			}
		})
	}
	if decided < runs*99/100 && !subtests.Filtered() {
		t.Errorf("only %d of %d sets of logs are decided, want at least 99%%", decided, runs)
	}
}

func TestImpossibleLogsHaveTheirReason(t *testing.T) {
	// S3 has won term 2 without the entry. A later leader commits it only with an entry of its own.
	figure8 := picture("1 | 1 | 2")
	figure8.Committed = []raft.Term{1}
	// S2 and S3 have never been in term 2, so they have not voted in it.
	lowTerms := picture("1 2 | 1 | 1")
	lowTerms.Terms = []raft.Term{2, 1, 1}
	// Without a later term, S1 and S2 have had their entries when S3 asked for votes.
	noLaterTerm := picture("1 1 | 1 1 | 1 2")
	noLaterTerm.Terms = []raft.Term{2, 2, 2}
	for name, c := range map[string]struct {
		Target
		reason    string
		unelected raft.Term
	}{
		"Figure 8":                                   {figure8, "No leader can have committed index 1.", 0},
		"voters never reached the term":              {lowTerms, "The leader of term 2 cannot have been elected. As a candidate, it must have had the log 1. It needed 2 of 3 votes", 2},
		"no later term explains the voters' entries": {noLaterTerm, "no sequence of elections and AppendEntries", 0},
		"two servers with conflicting logs":          {picture("1 | 2"), "The leader of term 2 cannot have been elected. As a candidate, it must have had an empty log. It needed 2 of 2 votes", 2},
	} {
		t.Run(name, func(t *testing.T) {
			r := Decide(c.Target)
			call := fmt.Sprintf("Decide(%+v)", c.Target)
			expect.Equal(t, call+".Impossible", r.Impossible, true)
			expect.Equal(t, call+".Possible", r.Possible, false)
			expect.Contains(t, call+".Reason", r.Reason, c.reason)
			expect.Equal(t, call+": term whose leader can't be elected", r.Unelected, c.unelected)
		})
	}
}

func TestLowestCurrentTermIsPreferred(t *testing.T) {
	for text, want := range map[string]raft.Term{
		"1 1 2 | 1 1 | 1": 2,
		// S3 wins term 2 with the vote of a server that gets the second entry only from a later leader.
		"1 1 | 1 1 | 1 2": 3,
	} {
		p := picture(text)
		r := Decide(p)
		if !r.Possible {
			t.Fatalf("logs %q: Decide finds no run (%s), want one", text, r.Reason)
		}
		expect.Equal(t, fmt.Sprintf("logs %q: S1's current term", text), r.Terms[0], want)
		expect.Equal(t, fmt.Sprintf("logs %q: broken Raft rule in Decide's run", text), checkRun(p, r), nil)
	}
}

func TestLogsWithTooManyTermsAreNotDecided(t *testing.T) {
	var log []raft.Term
	for term := range raft.Term(setCapacity + 1) {
		log = append(log, term+1)
	}
	r := Decide(Target{Logs: [][]raft.Term{log, log, log}})
	expect.Equal(t, "Possible, with more terms than the search can hold", r.Possible, false)
	expect.Equal(t, "Impossible, with more terms than the search can hold", r.Impossible, false)
	if r.Reason == "" {
		t.Error("Reason is empty, want it to say why the logs are undecided")
	}
}

func TestStoryNamesVotersAndReceivers(t *testing.T) {
	r := Result{Terms: []raft.Term{2, 2, 2}, Run: []Round{
		{Term: 1, Leader: 1, Logs: picture("1 1 | 1 | ").Logs},
		{Term: 2, Leader: 2, Logs: picture("1 1 | 1 2 | 1 2").Logs},
	}}
	want := []RoundText{
		{"S1 wins term 1 with the votes of S1, S2 and S3.", "appends entries 1-2 and copies entry 1 to S2"},
		{"S2 wins term 2 with the votes of S2 and S3.", "appends entry 2 and copies entries 1-2 to S3"},
	}
	expect.DeepEqual(t, "Story() of a run in which S1 leads term 1 and S2 term 2", r.Story(nil), want)
}
