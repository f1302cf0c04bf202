package exam

// Graded tests call these functions to force situations that random runs rarely reach. They fail only on actual harm,
// so any safe design passes.

import (
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// growth is a sequence of configurations, one change apart. In a log, growth[i] is at index i+2.
var growth = []raft.Config{
	{Voters: ids(1, 2, 3), Learners: ids(4, 5, 6)},
	{Voters: ids(1, 2, 3, 4), Learners: ids(5, 6)},
	{Voters: ids(1, 2, 4), Learners: ids(5, 6)},
}

// fourVoters is the log index of growth's four-voter configuration. S1 and S2 aren't a majority there, but they are
// among the founders and in both other configurations.
const fourVoters = 3

// configSource is one way for S1 to end up with the fourVoters configuration.
type configSource struct {
	had    string
	events []raft.Event
}

// growthUpTo delivers growth's log up to index last, with all but the final entry committed.
func growthUpTo(last raft.Index) raft.Event {
	return spy.From(2, &raft.AppendEntries{Term: 1, Entries: slices.Clip(configLog(growth...)[:last]), Commit: last - 1})
}

// noOpAfterFourVoters delivers the next leader's committed no-op.
func noOpAfterFourVoters() raft.Event {
	return spy.From(4, &raft.AppendEntries{Term: 2, PrevIndex: fourVoters, PrevTerm: 1, Entries: spy.Log(1, 1, 1, 2)[fourVoters:], Commit: fourVoters + 1})
}

func logSources() []configSource {
	entries := []raft.Entry{configLog(growth...)[fourVoters-1], spy.Log(1, 1, 1, 2)[fourVoters]}
	withNoOp := spy.From(4, &raft.AppendEntries{Term: 2, PrevIndex: fourVoters - 1, PrevTerm: 1, Entries: entries, Commit: fourVoters - 1})
	return []configSource{
		{"(from an uncommitted entry)", []raft.Event{growthUpTo(fourVoters)}},
		{"(from a committed entry)", []raft.Event{growthUpTo(fourVoters), noOpAfterFourVoters()}},
		{"(from an entry that wasn't the last in its message)", []raft.Event{growthUpTo(fourVoters - 1), withNoOp}},
		{"(because the removal of S3 was overwritten)", []raft.Event{growthUpTo(fourVoters + 1), noOpAfterFourVoters()}},
	}
}

func snapshotSources(r *lab.T) []configSource {
	compact := func(index raft.Index) raft.Event { return &raft.Compact{Index: index, State: []byte(spy.ServiceState)} }
	snapshot := spy.From(4, spy.Snapshot(r.Code.Raft, 2, raft.Entry{Index: fourVoters + 1, Term: 2}, growth[1]))
	first := spy.From(2, spy.Snapshot(r.Code.Raft, 1, raft.Entry{Index: 2, Term: 1}, growth[0]))
	uncommitted := spy.From(2, &raft.AppendEntries{Term: 1, Entries: slices.Clip(configLog(growth[:2]...)), Commit: 1})
	return []configSource{
		{"(from an installed snapshot)", []raft.Event{snapshot}},
		{"(from a snapshot that replaced the removal of S3)", []raft.Event{growthUpTo(fourVoters + 1), snapshot}},
		{"(from an entry that follows a late snapshot)", []raft.Event{uncommitted, first}},
		{"(from an entry that follows a snapshot it didn't need)", []raft.Event{growthUpTo(fourVoters), first}},
		{"(from an entry that follows its own snapshot)", []raft.Event{growthUpTo(fourVoters), compact(2)}},
		{"(from its own snapshot, because the removal of S3 was overwritten)", []raft.Event{growthUpTo(fourVoters + 1), compact(fourVoters), noOpAfterFourVoters()}},
		{"(from its second snapshot)", []raft.Event{growthUpTo(fourVoters), noOpAfterFourVoters(), compact(fourVoters), compact(fourVoters + 1)}},
	}
}

// minority lets S1 reach only S2 and the learners.
func (s configSource) minority(r *lab.T) spy.Minority {
	begin := func() *spy.Probe {
		p := spy.Fresh(r.Code.Raft)
		for _, ev := range s.events {
			if compact, ok := ev.(*raft.Compact); !ok || compact.Index <= p.Applied() {
				p.Step(ev)
			}
		}
		return p
	}
	return spy.Minority{
		Begin:      begin,
		Had:        "the voters S1 to S4 and two learners " + s.had,
		Others:     ids(2, 3, 4, 5, 6),
		Reached:    ids(2, 5, 6),
		VotersRule: latestConfigRule,
	}
}

// countsFourVoters checks that two of four voters can't elect or commit, for each source.
func countsFourVoters(r *lab.T, sources []configSource) {
	for _, s := range sources {
		s.minority(r).ExpectNoLeader()
		s.minority(r).ExpectNoCommit()
	}
}

// restartsWithFourVoters checks that two of four voters can't elect a leader after a restart.
func restartsWithFourVoters(r *lab.T, sources []configSource) {
	for _, s := range sources {
		minority := s.minority(r)
		disk := minority.Begin().Disk()
		minority.Begin = func() *spy.Probe { return spy.Started(r.Code.Raft, disk) }
		minority.Had += ", and then a restart"
		minority.ExpectNoLeader()
	}
}

// leaderOf commits the configurations in history, elects S1, and has all members follow it.
func leaderOf(r *lab.T, history []raft.Config) (*spy.Probe, *spy.Peers) {
	log := slices.Clip(configLog(history...))
	p := spy.Fresh(r.Code.Raft)
	p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: log, Commit: raft.Index(len(log))})
	members := history[len(history)-1].Members()
	peers := p.Campaign()
	peers.Vote(members...)
	peers.Follow(members...)
	return p, peers
}

// countsNewVoters has a leader append a change and then reach only a minority of the new voters. The unreachable
// servers could elect a leader under either the old or the new configuration.
func countsNewVoters(r *lab.T) {
	for _, c := range []struct {
		history []raft.Config
		to      raft.Config
		reached []raft.ID
	}{
		{growth[:1], growth[1], ids(4, 5, 6)},
		{growth[:1], raft.Config{Voters: ids(1, 2), Learners: ids(4, 5, 6)}, ids(4)},
		{growth[:2], raft.Config{Voters: ids(2, 3, 4), Learners: ids(5, 6)}, ids(2, 5)},
		{growth[:2], raft.Config{Voters: ids(2, 3, 4), Learners: ids(1, 5, 6)}, ids(2, 5)},
	} {
		p, peers := leaderOf(r, c.history)
		last := p.Status().Last()
		if !accepted(p.Step(changeTo(spy.Handle, c.to))) {
			continue // other tests catch a leader that refuses a valid change
		}
		minority := spy.Minority{Had: "appended a configuration with " + describeConfig(c.to, last+1), Reached: c.reached}
		minority.ExpectNoReadWith(peers)
		minority.ExpectNoCommitAfter(last, peers)
	}
}

// ignoresOwnVote checks that a candidate with an uncommitted removal doesn't count its own vote.
func ignoresOwnVote(r *lab.T) {
	log := slices.Clip(configLog(growth[0], growth[1], raft.Config{Voters: ids(2, 3, 4), Learners: ids(5, 6)}))
	spy.Minority{
		Begin: func() *spy.Probe {
			p := spy.Fresh(r.Code.Raft)
			p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: log, Commit: fourVoters})
			return p
		},
		Had:     "an uncommitted entry that removes it, leaving the voters S2, S3 and S4",
		Reached: ids(2),
	}.ExpectNoLeader()
}

// waitsForChange checks that committing the preceding command doesn't complete a change.
func waitsForChange(r *lab.T) {
	p, _ := leaderOf(r, growth[:2])
	last := p.Status().Last()
	sent := p.Step(spy.Commands(spy.Handle - 1))
	sent.Add(p.Step(heartbeatTimeout))
	if !accepted(p.Step(changeTo(spy.Handle, growth[2]))) {
		return // other tests catch a leader that refuses a valid change
	}
	for _, request := range spy.Sent[*raft.AppendEntries](sent, 2) {
		p.Deliver(2, spy.Reply(request, last+1))
	}
	m := spy.Mismatch{
		Mistake: "a leader treated an unreplicated change as complete",
		Had:     "appended a command, and then the removal of S3",
		Got:     "an acknowledgement of the command, but not of the removal",
		Rule:    "The next leader may overwrite this change. So until the change is committed, a leader must not answer Done or accept another change.",
	}
	m.Require(!p.Total().Answered(spy.Handle, raft.Done), "no second answer yet", "the answer Done")
	m.Got += ", and a request to remove S4"
	out := p.Step(changeTo(spy.Handle+1, raft.Config{Voters: ids(1, 2), Learners: ids(5, 6)}))
	m.Require(!out.Answered(spy.Handle+1, raft.Accepted, raft.Done), "the answer Busy", out.Outcome(spy.Handle+1))
}

// waitsInEachTerm checks that a re-elected leader refuses changes before committing in its new term.
func waitsInEachTerm(r *lab.T) {
	p, _ := leaderOf(r, growth[:2])
	p.Depose(3)
	p.Elect()
	m := spy.Mismatch{
		Mistake: "a new leader did not postpone a change",
		Had:     "been the leader in term 2, and then won term 4, in which it had committed nothing yet",
		Got:     "a request to remove S3",
		Rule:    "The leader of term 3 may have started a different change, and the majorities of the two configurations might not overlap. So each time a server becomes leader, it must commit an entry from its new term before it accepts a change.",
	}
	out := p.Step(changeTo(spy.Handle, growth[2]))
	m.Require(!accepted(out), "the answer Busy", out.Outcome(spy.Handle))
}
