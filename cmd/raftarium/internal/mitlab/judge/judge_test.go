package judge

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// run writes the tape of three servers.
type run struct {
	events   []tape.Event
	messages int
}

func newRun() *run {
	r := new(run)
	for i := range 3 {
		r.events = append(r.events, tape.Event{Kind: tape.Boot, Server: i, N: 3})
	}
	return r
}

func (r *run) send(from int, m tape.Message) *run {
	m.Fresh = true
	r.events = append(r.events, tape.Event{Kind: tape.Send, Server: from, Message: &m}, tape.Event{Kind: tape.Deliver, Server: m.To, N: r.messages})
	r.messages++
	return r
}

func (r *run) vote(rpc tape.RPC, voter, candidate, term int) *run {
	r.send(candidate, tape.Message{RPC: rpc, To: voter, Request: tape.None, Term: term})
	return r.send(voter, tape.Message{RPC: rpc, To: candidate, Request: r.messages - 1, Term: term, OK: true})
}

// replicate sends the entry "a" of term 1 after an index.
func (r *run) replicate(leader, after int) *run {
	return r.send(leader, tape.Message{RPC: tape.AppendEntries, To: 2, Request: tape.None, Term: 1, Index: after, Terms: []int{1, 1}, Last: "a"})
}

func (r *run) state(server, role int, command string) *run {
	r.events = append(r.events, tape.Event{Kind: tape.Change, Server: server, State: &tape.State{Term: 1, Role: role, Entries: []tape.Entry{{Term: 1, Command: command}}}})
	return r
}

// findingIn returns a failure's finding, or nil. Printing the failure itself would show only the finding's address.
func findingIn(f *Failure) *job.Finding {
	if f == nil {
		return nil
	}
	return f.Finding
}

func TestOnlyConfirmedFactsCauseAFailure(t *testing.T) {
	const vote = tape.RequestVote
	led := func(after int) *run { return newRun().state(0, tape.Leader, "a").replicate(0, after) }
	for name, c := range map[string]struct {
		run  *run
		rule string
	}{
		"two votes":                  {newRun().vote(vote, 2, 0, 1).vote(vote, 2, 1, 1), OneVote},
		"a repeated vote":            {newRun().vote(vote, 2, 0, 1).vote(vote, 2, 0, 1), ""},
		"a late vote for the leader": {newRun().vote(vote, 2, 1, 1).vote(vote, 1, 0, 1).replicate(0, 0).vote(vote, 2, 0, 1), ""},
		"two pre-votes":              {newRun().vote(tape.Other, 2, 0, 1).vote(tape.Other, 2, 1, 1), ""},
		"a leader votes again":       {newRun().vote(vote, 2, 0, 1).replicate(0, 0).vote(vote, 0, 1, 1), OneVote},
		"two leaders":                {led(0).replicate(1, 0), ElectionSafety},
		"a leader without votes":     {led(0).vote(vote, 2, 1, 2), VoteMajority},
		"votes in an unknown RPC":    {newRun().vote(tape.Other, 2, 0, 1).replicate(0, 0).vote(vote, 2, 1, 2), ""},
		"different commands":         {led(0).state(1, tape.Follower, "b"), LogMatching},
		"commands in a misread log":  {led(5).state(1, tape.Follower, "b"), ""},
		"a leader truncates":         {led(0).state(0, tape.Leader, ""), AppendOnly},
	} {
		t.Run(name, func(t *testing.T) {
			got := ""
			if v := Check(c.run.events, true, nil); v.Failure != nil {
				got = v.Failure.Finding.Rule
			}
			expect.Equal(t, "the broken rule (empty for none)", got, c.rule)
		})
	}
}

func TestEvidenceNamesEachLineThatRaisedALeadersTerm(t *testing.T) {
	r := newRun().vote(tape.RequestVote, 2, 0, 1)
	raise := func(term, role int, site string) {
		r.events = append(r.events,
			tape.Event{Kind: tape.Remark, Text: job.TermRemark + site},
			tape.Event{Kind: tape.Change, State: &tape.State{Term: term, Role: role}})
	}
	raise(1, tape.Leader, "a.go:1 (campaign)")
	raise(2, tape.Leader, "a.go:2 (Vote)")
	raise(3, tape.Leader, "a.go:3 (Append)")
	raise(4, tape.Candidate, "a.go:1 (campaign)")
	r.send(0, tape.Message{RPC: tape.AppendEntries, To: 2, Request: tape.None, Term: 3})

	failure := Check(r.events, true, nil).Failure
	if failure == nil {
		t.Fatal("got no failure, want one for leading term 3 without votes")
	}
	got := strings.Join(job.Texts(failure.Finding.Lines), "\n")
	expect.Contains(t, "the evidence", got, "from 1 to 2, but stays leader: a.go:2", "from 2 to 3, but stays leader: a.go:3")
	if strings.Contains(got, "campaign") {
		t.Errorf("the evidence names the function campaign, want only the lines that raised a leader's term:\n%v", got)
	}
}

func TestAMisreadLogIsRemovedAndNotJudged(t *testing.T) {
	r := newRun().state(0, tape.Leader, "a").replicate(0, 5)
	v := Check(r.events, false, nil)
	expect.DeepEqual(t, "the judged rules", v.Judged, []string{ElectionSafety})
	expect.DeepEqual(t, "the unread fields", v.Unread, []string{"log"})
	expect.DeepEqual(t, "the entries left on the tape", r.events[3].State.Entries, nil)
}

func TestAnUnreadableLogGetsAReasonOnlyIfARequestShowsOne(t *testing.T) {
	for prevLogIndex, want := range map[int]string{
		0:            "",
		tape.Unknown: "",
		tape.None:    "S1 sends a command with a negative prevLogIndex. So your first command has index 0, but `lab` needs the first command to have index 1",
		1:            "S1 sends entries that start at index 1 of its log, but with prevLogIndex 1",
	} {
		if got := Check(newRun().state(0, tape.Leader, "a").replicate(0, prevLogIndex).events, true, nil).UnreadLog; got != want {
			t.Errorf("prevLogIndex %d: the judge's reason why the log is unreadable is %q, want %q", prevLogIndex, got, want)
		}
	}
}

func TestAConflictThatRestsOnTheOffsetIsNotBlamedOnTheRaft(t *testing.T) {
	unread := newRun().state(1, tape.Follower, "a")
	unread.events[3].State.Base = tape.Unknown
	unread.state(0, tape.Leader, "a").replicate(0, 17)
	if got := Check(unread.events, true, nil).UnreadLog; got != "" {
		t.Errorf("with an unread offset: the judge's reason why the log is unreadable is %q, want none", got)
	}

	guessed := newRun().state(0, tape.Leader, "a").replicate(0, 17)
	guessed.events[3].State.Base = 3
	const want = "S1 sends entries that start at index 4 of its log, but with prevLogIndex 17.\n" +
		"  `lab` assumes that your snapshot ends at index 3; if that's wrong, name the right field with --field lastIncludedIndex=NAME.\n" +
		"  `lab` also assumes that your log either always starts with a dummy entry, or never does."
	if got := Check(guessed.events, true, nil).UnreadLog; got != want {
		t.Errorf("with a guessed offset: the judge's reason why the log is unreadable is %q, want %q", got, want)
	}
}

func TestTheChecksContinueAfterAToleratedFinding(t *testing.T) {
	twoBugs := func() []tape.Event {
		r := newRun().vote(tape.RequestVote, 2, 0, 1).vote(tape.RequestVote, 2, 1, 1).vote(tape.RequestVote, 2, 1, 1)
		return r.state(0, tape.Leader, "a").replicate(0, 0).state(1, tape.Follower, "b").events
	}
	v := Check(twoBugs(), true, nil, OneVote)
	if v.Failure == nil || v.Failure.Finding.Rule != LogMatching {
		t.Errorf("tolerating %q: got the finding %+v, want the rule %q", OneVote, findingIn(v.Failure), LogMatching)
	}
	if len(v.Warnings) != 1 || v.Warnings[0].Rule != OneVote {
		t.Errorf("tolerating %q: got the warnings %v, want just one, for that rule", OneVote, v.Warnings)
	}
	v = Check(twoBugs(), true, nil, OneVote, LogMatching)
	expect.Equal(t, "tolerating both broken rules: the failure", findingIn(v.Failure), nil)
	expect.Len(t, "tolerating both broken rules: the warnings", v.Warnings, 2)
}

func TestACommitIndexMayFallOnlyAtARestart(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		r := newRun().state(0, tape.Leader, "a")
		r.events[len(r.events)-1].State.Commit = 1
		r.send(0, tape.Message{RPC: tape.AppendEntries, To: 2, Request: tape.None, Term: 1, Commit: 1})
		if restarts {
			r.events = append(r.events, tape.Event{Kind: tape.Boot, N: 3})
		}
		v := Check(r.state(0, tape.Follower, "a").events, true, nil)
		warned := slices.ContainsFunc(v.Warnings, func(f tape.Finding) bool { return f.Rule == FallingCommit })
		expect.Equal(t, fmt.Sprintf("restarted=%v: the failure", restarts), findingIn(v.Failure), nil)
		expect.Equal(t, fmt.Sprintf("restarted=%v: warns of a falling commitIndex", restarts), warned, !restarts)
	}
}

// voteWith is like vote, for a server whose field votedFor then has a value.
func (r *run) voteWith(field, voter, candidate, term int) *run {
	r.events = append(r.events, tape.Event{Kind: tape.Change, Server: voter, State: &tape.State{Term: term, Vote: field}})
	return r.vote(tape.RequestVote, voter, candidate, term)
}

func TestAnUnrecordedVoteIsAWarningOnlyIfTheFieldIsConfirmed(t *testing.T) {
	for name, c := range map[string]struct {
		run          *run
		read, warned bool
	}{
		"recorded votes":           {newRun().voteWith(0, 2, 0, 1).voteWith(1, 2, 1, 2), true, false},
		"an unrecorded vote":       {newRun().voteWith(0, 2, 0, 1).voteWith(tape.None, 2, 1, 2), true, true},
		"an unrecorded first vote": {newRun().voteWith(tape.None, 2, 0, 1).voteWith(1, 2, 1, 2), true, true},
		"a field that is not used": {newRun().voteWith(tape.None, 2, 0, 1).voteWith(tape.None, 2, 1, 2), false, false},
		"servers numbered from 1":  {newRun().voteWith(1, 1, 0, 1).voteWith(tape.None, 1, 2, 2), false, false},
	} {
		t.Run(name, func(t *testing.T) {
			v := Check(c.run.events, true, nil)
			read := !slices.Contains(v.Unread, "votedFor")
			warned := slices.ContainsFunc(v.Warnings, func(f tape.Finding) bool { return f.Rule == "unrecorded vote" })
			expect.Equal(t, "the failure", findingIn(v.Failure), nil)
			expect.Equal(t, "the judge trusts its reading of votedFor", read, c.read)
			expect.Equal(t, "warns of an unrecorded vote", warned, c.warned)
		})
	}
}

func TestASecondVoteNamesTheUnrecordedFirstOne(t *testing.T) {
	v := Check(newRun().voteWith(0, 2, 0, 1).voteWith(tape.None, 2, 0, 2).voteWith(tape.None, 2, 1, 2).events, true, nil)
	if v.Failure == nil || v.Failure.Finding.Rule != OneVote {
		t.Fatalf("got the finding %+v, want the rule %q", findingIn(v.Failure), OneVote)
	}
	if lines := v.Failure.Finding.Lines; expect.Len(t, "the lines of evidence", lines, 3) {
		expect.Equal(t, "the second line of evidence", lines[1].Text, "S3 has an empty votedFor after this vote")
	}
}

// The report merges the facts with other events by their times, so a remark on a fact must be a part of it.
func TestTheLastVoteOfAnUnelectedLeaderIsOneFact(t *testing.T) {
	r := newRun().vote(tape.RequestVote, 2, 0, 0).replicate(0, 0).vote(tape.RequestVote, 2, 1, 2)
	failure := Check(r.events, true, nil).Failure
	if failure == nil || len(failure.Finding.Lines) == 0 {
		t.Fatalf("got the finding %+v, want one with evidence", findingIn(failure))
	}
	if got, want := failure.Finding.Lines[0].Text, "in term 0. This is the last vote that reaches S1, and it must not count in term 1"; !strings.HasSuffix(got, want) {
		t.Errorf("got the first fact %q, want it to end with %q", got, want)
	}
}

func TestAnOldVoteIsNamedOnlyIfItMadeTheLeader(t *testing.T) {
	// S1 of five gets a vote of term 0, and later sends a request as leader of term 1.
	for story, isNamed := range map[string]bool{
		"vote,wait":                          false,
		"vote,stall,wait,resume":             false,
		"campaign,vote,wait":                 false,
		"campaign,vote":                      true,
		"campaign,vote,stall,wait,resume":    true,
		"vote,stall,wait,resume,leader,wait": true,
		"vote,wait,campaign,leader":          false,
		"campaign,vote,wait,leader":          false,
		"campaign,leader,wait,vote":          false,
		"campaign,vote,leader,wait":          true,
	} {
		r := new(run)
		for i := range 5 {
			r.events = append(r.events, tape.Event{Kind: tape.Boot, Server: i, N: 5})
		}
		r.send(0, tape.Message{RPC: tape.RequestVote, To: 1, Request: tape.None})
		var now time.Duration
		for step := range strings.SplitSeq(story+",request", ",") {
			first := len(r.events)
			switch step {
			case "vote":
				r.send(1, tape.Message{RPC: tape.RequestVote, Request: 0, OK: true})
			case "campaign":
				r.send(0, tape.Message{RPC: tape.RequestVote, To: 3, Request: tape.None, Term: 1})
			case "wait":
				now += time.Second
			case "stall":
				r.events = append(r.events, tape.Event{Kind: tape.Stall})
			case "resume":
				r.events = append(r.events, tape.Event{Kind: tape.Stall, N: int(time.Second.Microseconds())})
			case "leader":
				r.state(0, tape.Leader, "a")
			case "request":
				r.replicate(0, 0)
			}
			for i := first; i < len(r.events); i++ {
				r.events[i].At = now
			}
		}

		failure := Check(r.events, true, nil).Failure
		if failure == nil {
			t.Fatalf("%q: got no failure, want %q", story, VoteMajority)
		}
		lines := strings.Join(job.Texts(failure.Finding.Lines), "\n")
		expect.Equal(t, fmt.Sprintf("%q: the evidence %q names the old vote", story, lines), strings.Contains(lines, "must not count"), isNamed)
	}
}

func TestALateVoteIsNamedOnlyIfItArrivedLast(t *testing.T) {
	// S1 of five campaigns in term 0 and then in term 1.
	for order, isLate := range map[string]bool{
		"new request,old vote,new vote": false, "new request,new vote,old vote": true, "new request,old vote": true,
		"old vote,new request,new vote": false, "new request,new vote": false,
	} {
		r := new(run)
		for i := range 5 {
			r.events = append(r.events, tape.Event{Kind: tape.Boot, Server: i, N: 5})
		}
		r.send(0, tape.Message{RPC: tape.RequestVote, To: 1, Request: tape.None})
		for step := range strings.SplitSeq(order, ",") {
			switch step {
			case "old vote":
				r.send(1, tape.Message{RPC: tape.RequestVote, Request: 0, OK: true})
			case "new request":
				r.send(0, tape.Message{RPC: tape.RequestVote, To: 3, Request: tape.None, Term: 1})
			case "new vote":
				r.vote(tape.RequestVote, 2, 0, 1)
			}
		}

		failure := Check(r.replicate(0, 0).events, true, nil).Failure
		if failure == nil {
			t.Fatalf("order %q: got no failure, want %q", order, VoteMajority)
		}
		lines := strings.Join(job.Texts(failure.Finding.Lines), "\n")
		if strings.Contains(lines, "S2 votes for S1 in term 0") != isLate {
			t.Errorf("order %q: the evidence names S2's old vote of term 0: got %v, want %v:\n%s", order, !isLate, isLate, lines)
		}
	}
}

// change gives a server a new state without a log. site is the line that has assigned its term, or "".
func (r *run) change(server, role, term int, site string) *run {
	if site != "" {
		r.events = append(r.events, tape.Event{Kind: tape.Remark, Server: server, Text: job.TermRemark + site})
	}
	r.events = append(r.events, tape.Event{Kind: tape.Change, Server: server, State: &tape.State{Term: term, Role: role}})
	return r
}

func (r *run) heartbeat(leader, term int) *run {
	return r.send(leader, tape.Message{RPC: tape.AppendEntries, To: 2, Request: tape.None, Term: term})
}

func TestALeaderWithoutVotesShowsTheLineThatRaisedItsTerm(t *testing.T) {
	elected := func() *run {
		r := newRun().change(0, tape.Follower, 0, "").change(0, tape.Candidate, 1, "raft.go:1")
		return r.vote(tape.RequestVote, 2, 0, 1).change(0, tape.Leader, 1, "").heartbeat(0, 1)
	}
	const raise = "S1 raises its term from 1 to 2, but stays leader"
	for name, c := range map[string]struct {
		run  *run
		want string
	}{
		"the only leader": {elected().change(0, tape.Leader, 2, "raft.go:2"), raise + ": raft.go:2"},
		"a second leader": {elected().vote(tape.RequestVote, 2, 1, 2).heartbeat(1, 2).change(0, tape.Leader, 2, "raft.go:2"), raise + ": raft.go:2"},
		"an unknown line": {elected().change(0, tape.Leader, 2, ""), raise},
	} {
		failure := Check(c.run.heartbeat(0, 2).events, true, nil).Failure
		if failure == nil {
			t.Errorf("%s: got no failure, want one because S1 leads term 2 without votes", name)
		} else if !slices.ContainsFunc(failure.Finding.Lines, func(l job.Line) bool { return l.Untimed() == c.want }) {
			t.Errorf("%s: got the evidence %q, want the line %q", name, job.Texts(failure.Finding.Lines), c.want)
		}
	}
}
