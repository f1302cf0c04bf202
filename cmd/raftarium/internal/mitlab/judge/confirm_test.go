package judge

import (
	"math/rand/v2"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

func (r *run) add(events ...tape.Event) *run {
	r.events = append(r.events, events...)
	return r
}

func (r *run) reboot(server int, s tape.State) *run {
	return r.add(tape.Event{Kind: tape.Boot, Server: server, N: 3}, tape.Event{Kind: tape.Change, Server: server, State: &s})
}

func TestCommitIsAheadDetectsAnOffsetButNotALateApply(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		past := random.IntN(2)
		lag := random.IntN(4)
		r := newRun()
		for i := range 1 + random.IntN(10) {
			last := i + 1
			r.add(tape.Event{Kind: tape.Change, State: &tape.State{Keep: i, Entries: []tape.Entry{{Term: 1}}, Commit: last + past}})
			if last > lag {
				r.add(tape.Event{Kind: tape.Apply, N: last - lag})
			}
		}
		if got, want := commitIsAhead(r.events), past > 0; got != want {
			t.Errorf("seed %d, commitIndex %d past the last entry, applyCh %d entries behind: commitIsAhead = %v, want %v", seed, past, lag, got, want)
		}
	}
}

func TestATermLostInARestartFailsOnlyIfRepliesConfirmTheField(t *testing.T) {
	for field, wantFailure := range map[int]bool{0: false, 3: true} {
		r := newRun().voteWith(0, 2, 0, 3).reboot(2, tape.State{})
		r.change(2, tape.Follower, field, "").vote(tape.RequestVote, 2, 0, 3)
		if got := Check(r.events, true, nil).Failure; (got != nil) != wantFailure {
			t.Errorf("S3 replies in term 3 while its currentTerm field reads %d: the lost term is reported = %v, want %v; finding: %+v", field, got != nil, wantFailure, findingIn(got))
		}
	}
}

func TestAVoteIsForgottenOnlyIfItsTermComesBackWithoutIt(t *testing.T) {
	for name, c := range map[string]struct {
		saved  tape.State
		warned bool
	}{
		"the same term without the vote": {tape.State{Term: 1, Vote: tape.None}, true},
		"the same term with the vote":    {tape.State{Term: 1, Vote: 0}, false},
		"a later term without a vote":    {tape.State{Term: 2, Vote: tape.None}, false},
	} {
		r := newRun().voteWith(0, 2, 0, 1)
		r.add(tape.Event{Kind: tape.Change, Server: 2, State: &tape.State{Term: 2, Vote: tape.None}})
		v := Check(r.reboot(2, c.saved).events, true, nil)
		expect.Equal(t, "restart in "+name+": the failure", findingIn(v.Failure), nil)
		expect.Equal(t, "restart in "+name+": warns of a forgotten vote", hasWarning(v.Warnings, forgottenVote), c.warned)
	}
}
