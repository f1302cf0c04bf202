package exam

// These checks test Clone and AppendState whenever a step adds a field.

import (
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

func heartbeatOf(term raft.Term) raft.Event { return spy.From(3, &raft.AppendEntries{Term: term}) }

func voteOf(term raft.Term) raft.Event {
	return spy.From(2, &raft.RequestVoteReply{Term: term, Granted: true})
}

// logInState checks that Clone and AppendState cover the log. It begins with three entries, because a slice of that
// length usually has spare capacity.
func logInState(r *lab.T) {
	spy.NodeTwins{
		Begin: func() *spy.Probe {
			p := spy.Fresh(r.Code.Raft)
			for range 3 {
				p.LeadBriefly()
			}
			return p
		},
		Had:   "led three terms",
		One:   []raft.Event{electionTimeout, voteOf(7), heartbeatOf(9), electionTimeout, voteOf(10)},
		Other: []raft.Event{heartbeatOf(7), electionTimeout, voteOf(8), heartbeatOf(9), electionTimeout, voteOf(10)},
	}.Check()
}

// clonesMaps checks that a leader doesn't share its maps with its clone.
func clonesMaps(r *lab.T) {
	fresh := spy.Fresh(r.Code.Raft)
	p, _ := leaderWithCommand(r)
	p.ExpectOwnMaps("been leading a cluster of three", fresh)
}

// progressInState checks that Clone and AppendState cover matchIndex and the commit index. Acknowledging old entries
// changes matchIndex but not nextIndex.
func progressInState(r *lab.T) {
	acknowledgement := &raft.AppendEntriesReply{Term: 3, Success: true, Index: 1, ConflictIndex: 3} // it is still writing entry 2
	spy.NodeTwins{
		Begin: func() *spy.Probe {
			p := spy.FreshOfFive(r.Code.Raft)
			p.LeadBriefly()
			p.Elect()
			return p
		},
		Had:  "won term 3 in a cluster of five, with an entry from term 1",
		One:  []raft.Event{spy.From(2, acknowledgement)},
		Then: []raft.Event{spy.From(3, acknowledgement), heartbeatTimeout},
	}.Check()

	spy.NodeTwins{
		Begin: spy.WithoutSnapshot(r.Code.Raft).Begin,
		Had:   "six entries, as a follower",
		One:   []raft.Event{spy.From(2, &raft.AppendEntries{Term: spy.SampleTerm, PrevIndex: 6, PrevTerm: spy.SampleTerm, Commit: 4})},
	}.Check()
}

// nextIndexInState checks that Clone and AppendState cover nextIndex.
func nextIndexInState(r *lab.T) {
	leader, sent := leaderWithOldEntries(r)
	request := leader.NextRequest(2, sent)
	if request == nil {
		return // other checks report this
	}
	spy.NodeTwins{
		Begin: func() *spy.Probe {
			p, _ := leaderWithOldEntries(r)
			return p
		},
		Had:  "won term 3, with three entries from term 1",
		One:  []raft.Event{spy.From(2, spy.Reply(request, 2))},
		Then: []raft.Event{heartbeatTimeout},
	}.Check()
}

// proposalsInState checks that Clone and AppendState cover pending proposals.
func proposalsInState(r *lab.T) {
	spy.NodeTwins{
		Begin: func() *spy.Probe {
			p := spy.Fresh(r.Code.Raft)
			p.Elect()
			p.Step(spy.Commands(1, 2, 3))
			return p
		},
		Had:   "three pending proposals, as the leader",
		One:   []raft.Event{spy.Commands(4)},
		Other: []raft.Event{spy.Commands(5)},
		Then:  []raft.Event{heartbeatOf(2)},
	}.Check()
}
