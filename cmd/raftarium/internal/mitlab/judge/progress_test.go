package judge

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// failWait ends the tape with a 10 s wait in which S3 was cut off, and returns the failure and its text.
func (r *timedRun) failWait(wait job.FailedWait) (f *Failure, text string) {
	r.now = 10 * time.Second
	wait.Majority = 0b011
	wait.CutOff = 0b100
	r.add(tape.Event{Kind: tape.Found, Server: tape.None, Finding: new(tape.Finding)})
	f = Check(r.events, true, &job.Finding{Rule: job.Progress, Wait: &wait}).Failure
	return f, f.Finding.Text + "\n" + strings.Join(job.Texts(f.Finding.Lines), "\n")
}

// exchange has S1 send a request to S2, which replies.
func (r *timedRun) exchange(m tape.Message, ok bool) {
	m.To = 1
	m.Request = tape.None
	request := r.post(0, m)
	r.arrive(request)
	r.answer(m.RPC, request, ok)
}

func expectAbsent(t *testing.T, got string, unwanted ...string) {
	t.Helper()
	for _, text := range unwanted {
		if strings.Contains(got, text) {
			t.Errorf("want no %q in the report:\n%s", text, got)
		}
	}
}

// lengthsByTerm is the number of entries that a log has of terms 1 and 2.
type lengthsByTerm [2]int

func (l lengthsByTerm) entries() (log []tape.Entry) {
	for i := range l[0] + l[1] {
		term := 1
		if i >= l[0] {
			term = 2
		}
		log = append(log, tape.Entry{Term: term, Command: fmt.Sprint(i + 1)})
	}
	return log
}

func TestARefusedVoteIsBlamedOnlyIfFigure2RequiresTheVote(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 2))
		candidate := lengthsByTerm{2, random.IntN(3)}.entries()
		voter := lengthsByTerm{2, random.IntN(3)}.entries()
		if random.IntN(3) == 0 {
			voter = lengthsByTerm{2 + random.IntN(4), 0}.entries()
		}
		voterCampaigns := random.IntN(3) == 0
		own, other := candidate[len(candidate)-1].Term, voter[len(voter)-1].Term
		voterIsNewer := other > own || (other == own && len(voter) > len(candidate))

		r := &timedRun{run: newRun().vote(tape.RequestVote, 2, 0, 1)}
		r.change(0, tape.State{Term: 1, Role: tape.Leader, Entries: logUpTo(2)})
		r.post(0, entriesUpTo(2, 2)) // it confirms the reading of the logs
		for term := 3; term < 12; term++ {
			r.now += time.Second
			r.change(0, tape.State{Term: term, Role: tape.Candidate, Vote: 0, Entries: candidate})
			if voterCampaigns {
				r.change(1, tape.State{Term: term, Role: tape.Candidate, Vote: 1, Entries: voter})
			} else {
				r.change(1, tape.State{Term: term, Vote: tape.None, Entries: voter})
			}
			r.exchange(tape.Message{RPC: tape.RequestVote, Term: term, Index: len(candidate), IndexTerm: own}, false)
		}
		_, got := r.failWait(job.FailedWait{NoLeader: true})

		what := fmt.Sprintf("seed %d: the report\n%s\n", seed, got)
		expect.Equal(t, what+"blames the refusal", strings.Contains(got, "without a valid reason"), !voterIsNewer && !voterCampaigns)
		expect.Equal(t, what+"defends the refusal", strings.Contains(got, "rightly refuses"), voterIsNewer || voterCampaigns)
		expect.Contains(t, what, got, fmt.Sprintf("S2's log ends with entry %d of term %d", len(voter), other), "last state of S3 (cut off)")
	}
}

func TestAStalledFollowerIsExplainedByTheRequestsThatUseItsNextIndex(t *testing.T) {
	const (
		snapshots = "sends S2 the snapshot up to index 4 again"
		refusals  = "AppendEntries in a row"
		write     = "S1 last set its nextIndex for S2 here: a.go:3"
	)
	for name, c := range map[string]struct {
		next           []int
		snapshot       bool
		prevLogIndex   int // of the refused heartbeats
		want, unwanted []string
	}{
		"heartbeats from the end of the log": {[]int{0, 4, 1}, true, 9, []string{snapshots, write}, []string{refusals}},
		"heartbeats with nextIndex unknown":  {nil, true, 9, []string{snapshots, write}, []string{refusals}},
		"heartbeats but no snapshots":        {[]int{0, 6, 1}, false, 5, []string{refusals, "rightly rejects", write}, []string{snapshots}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newTimedRun()
			r.change(0, tape.State{Term: 1, Role: tape.Leader, Keep: 9, Next: c.next})
			r.change(1, tape.State{Term: 1, Entries: logUpTo(4)})
			r.add(tape.Event{Kind: tape.Remark, N: 1, Text: job.NextRemark + "a.go:3"})
			for range 9 {
				r.now += time.Second
				if c.snapshot {
					r.exchange(tape.Message{RPC: tape.InstallSnapshot, Term: 1, Index: 4, IndexTerm: 1}, false)
				}
				r.exchange(tape.Message{RPC: tape.AppendEntries, Term: 1, Index: c.prevLogIndex, IndexTerm: 1}, false)
				r.post(0, entriesUpTo(2, 9)) // it confirms the reading of nextIndex
			}

			f, got := r.failWait(job.FailedWait{Lagging: 0b011, Started: []job.AcceptedCommand{{Index: 9}}})
			expect.Contains(t, "the report", got, c.want...)
			expectAbsent(t, got, c.unwanted...)
			expect.Equal(t, "the server at fault", f.Server, 0)
		})
	}
}

func TestALeaderMayWaitForAnEntryOfItsOwnTerm(t *testing.T) {
	for _, unreliable := range []bool{false, true} {
		r := newTimedRun()
		r.change(0, tape.State{Term: 2, Role: tape.Leader, Keep: 9})
		r.change(1, tape.State{Term: 2, Entries: logUpTo(9)})
		request := entriesUpTo(1, 9)
		request.Term = 2
		for range 9 {
			r.now += time.Second
			r.exchange(request, true)
		}

		_, got := r.failWait(job.FailedWait{Unreliable: unreliable})
		defends := strings.Contains(got, "S1 is right not to commit entry 9 of term 1")
		expect.Equal(t, fmt.Sprintf("unreliable=%v: the report\n%s\ndefends the leader", unreliable, got), defends, !unreliable)
		expectAbsent(t, got, "didn't commit it")
	}
}

func TestUnknownMessagesAreNotTakenForSilence(t *testing.T) {
	r := &timedRun{run: newRun(), now: 9 * time.Second}
	r.exchange(tape.Message{RPC: tape.Other}, false)
	_, got := r.failWait(job.FailedWait{NoLeader: true})
	expect.Contains(t, "the report", got, "can't interpret some of their messages")
	expectAbsent(t, got, "Nobody campaigned")
}

func TestTheLeadersCommitDecidesWhoAppliedTheWrongCommand(t *testing.T) {
	for _, wrongIsFirst := range []bool{false, true} {
		r := newTimedRun()
		r.add(tape.Event{Kind: tape.Boot, Server: 1, N: 3})
		r.change(1, tape.State{Term: 1, Commit: 1, CommitSite: "a.go:5 (Make)", Entries: logUpTo(1)})
		wrong := tape.Event{Kind: tape.Apply, Server: 1, N: 1, Text: "stale"}
		if wrongIsFirst {
			r.add(wrong)
		}
		r.change(0, tape.State{Term: 1, Role: tape.Leader, Keep: 9, Commit: 1})
		r.post(0, tape.Message{RPC: tape.AppendEntries, To: 2, Request: tape.None, Term: 1, Commit: 1}) // it confirms commitIndex
		r.add(tape.Event{Kind: tape.Apply, Server: 0, N: 1, Text: "1"})
		r.add(wrong)

		f := Check(r.events, true, nil).Failure
		what := fmt.Sprintf("the wrong command is applied first=%v: ", wrongIsFirst)
		expect.Equal(t, what+"the rule", f.Finding.Rule, StateMachineSafety)
		expect.Equal(t, what+"the server at fault", f.Server, 1)
		expect.Contains(t, what+"the evidence", fmt.Sprint(f.Finding.Lines), "S2 restarts with commitIndex 1, before it hears from any leader: a.go:5")
	}
}
