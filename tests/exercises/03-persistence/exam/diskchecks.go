package exam

// These checks compare a server's disk with its memory.

import (
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// stopsSavingAfterVote checks that Saved doesn't trigger endless further saves.
func stopsSavingAfterVote(r *lab.T) {
	p := spy.Fresh(r.Code.Raft)
	p.StepAndExpectRest(spy.Mismatch{Had: "just started, as a follower in term 0", Got: "TimerFired for TimerElection"}, electionTimeout)
	p.StepAndExpectRest(spy.Mismatch{Had: "become a candidate in term 1", Got: "a RequestVote with Term 2"}, spy.From(2, &raft.RequestVote{Term: 2}))
}

// savesInState checks that Clone and AppendState cover the save counter.
func savesInState(r *lab.T) {
	spy.NodeTwins{
		Begin: func() *spy.Probe { return spy.Fresh(r.Code.Raft) },
		Had:   "just started",
		One:   []raft.Event{electionTimeout, electionTimeout, electionTimeout},
		Other: []raft.Event{spy.From(2, &raft.RequestVoteReply{Term: 2}), electionTimeout},
		Then:  []raft.Event{electionTimeout},
	}.Check()
}

// namesLastSave duplicates a request, because the second reply must still wait for the first one's Save.
func namesLastSave(r *lab.T) {
	request := spy.From(2, &raft.RequestVote{Term: 2})
	p := spy.Fresh(r.Code.Raft)
	for _, ev := range []raft.Event{electionTimeout, request, request} {
		m := spy.Mismatch{
			Mistake: "a server sent a message that does not wait for its latest Save",
			Had:     "a disk that has not completed any write",
			Got:     describe.Event(ev),
			Rule:    "Each message's After must be the number of the latest Save, even if this call to Step saved nothing.",
		}
		out := p.StepWithoutDisk(ev)
		last := raft.SaveSeq(len(p.Total().Saves))
		for _, s := range out.Sends {
			if reply, ok := s.Msg.(*raft.RequestVoteReply); ok && !reply.Granted {
				continue // a refusal promises nothing
			}
			if s.Msg.Kind() == raft.KindRequestVote && s.After < last {
				continue // voteWaits checks that asking early is safe
			}
			m.Compare(fmt.Sprintf("a message to S%d", s.To), spy.Is("After", s.After, last))
		}
	}
}

// savesLogInEachRole checks that followers' and leaders' disks match their logs.
func savesLogInEachRole(r *lab.T) {
	origin := spy.WithoutSnapshot(r.Code.Raft)
	spy.ExpectFollower(origin, spy.Saving)
	spy.ExpectLeader(origin, spy.Saving)

	p := spy.Fresh(r.Code.Raft)
	p.Elect()
	m := spy.Mismatch{Had: "only its no-op, as the leader", Got: "Propose with two commands"}
	p.StepAndExpectRest(m, spy.Commands(spy.Handle, spy.Handle+1))
	p.ExpectSavedLog(m)
}

// startsFromDisk checks that a restarted server recovers its term, vote and log, and can lead.
func startsFromDisk(r *lab.T) {
	origin := spy.Origin{
		Had: "read from its disk",
		Begin: func() *spy.Probe {
			start := raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, State: raft.HardState{Term: spy.SampleTerm, Vote: 2}, Log: spy.SampleLog()}
			p := spy.Started(r.Code.Raft, start)
			m := spy.Mismatch{
				Mistake: "a restarted server did not begin with the contents of its disk",
				Had:     "crashed",
				Got:     "Start with Term 4, Vote 2 and six entries",
				Rule:    "A server must restore its term, its vote and its log from Start. All its other state must be the same as on a new server.",
			}
			st := p.Status()
			m.Compare("",
				spy.Is("st.Term", st.Term, spy.SampleTerm),
				spy.Is("st.Vote", st.Vote, 2),
				spy.Is("last index", st.Last(), 6),
				spy.Is("st.Role", st.Role, raft.Follower),
				spy.Is("st.Commit", st.Commit, 0))

			p.Deliver(2, &raft.AppendEntries{Term: spy.SampleTerm, PrevIndex: 6, PrevTerm: spy.SampleTerm, Commit: 2})
			return p
		},
	}
	spy.ExpectLeader(origin, spy.Saving)
}

// savesEachTerm checks that a newer term is saved, whichever message brings it.
func savesEachTerm(r *lab.T) { spy.ExpectSavedTerms(spy.WithoutSnapshot(r.Code.Raft)) }

// writesInState checks that Clone and AppendState cover saves in progress. It needs a single server, whose commit index
// shows which of its writes it counts.
func writesInState(r *lab.T) {
	var savesBefore raft.SaveSeq
	begin := func() *spy.Probe {
		p := spy.Alone(r.Code.Raft)
		p.Step(electionTimeout)
		p.SlowDisk = true
		for h := range raft.Handle(3) { // a slice of this length usually has spare capacity
			p.Step(spy.Commands(h + 1))
		}
		savesBefore = raft.SaveSeq(len(p.Total().Saves))
		return p
	}
	twins := spy.NodeTwins{
		Begin: begin,
		Had:   "been leading alone, with three saves in progress",
		One:   []raft.Event{spy.Commands(4), spy.Commands(5, 6)},
		Other: []raft.Event{spy.Commands(4, 5), spy.Commands(6)},
	}
	if len(begin().Step(spy.Commands(4)).Saves) > 0 { // some servers wait for earlier writes before saving again
		twins.Then = []raft.Event{&raft.Saved{Seq: savesBefore + 1}}
	}
	twins.Check()
}
