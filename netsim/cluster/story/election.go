package story

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// electionWatcher follows a term's candidates until no server leads the term or can still win it.
type electionWatcher struct {
	term  raft.Term
	role  [script.MaxServers + 1]raft.Role // indexed by ID; Follower if down or in another term
	votes [script.MaxServers + 1][]string  // for each candidate, the votes that have reached it
	won   bool                             // some server has led the term
	ended bool
}

func (e *electionWatcher) over() bool { return e.ended }

func (e *electionWatcher) observe(t *Teller, r *netsim.Record) {
	e.tellMessage(t, r)

	active := false // a server is a candidate or the leader in this term
	for i := range t.view.Servers {
		s := &t.view.Servers[i]
		now := raft.Follower
		if s.Up && s.Raft.Term == e.term {
			now = s.Raft.Role
		}
		if old := e.role[s.ID]; old != now {
			e.role[s.ID] = now
			e.tellRoleChange(t, r, s, old, now)
		}
		e.won = e.won || now == raft.Leader
		active = active || now != raft.Follower
	}

	if active || e.winnable(&t.view) {
		return
	}
	e.ended = true
	if !e.won && len(t.lines) > 0 {
		t.tell(r, Other, actor(r), fmt.Sprintf("Term %d ends without a leader", e.term)).Detail = "Too many servers are in later terms."
	}
}

// winnable reports whether enough voters to elect a leader have yet to move past the term.
func (e *electionWatcher) winnable(v *cluster.View) bool {
	remaining := 0
	for _, id := range v.Config.Voters {
		if s := v.Server(id); s == nil || s.Raft.Term <= e.term {
			remaining++
		}
	}
	// Without this rule, a minority can elect a leader.
	if slices.Contains(v.Without, rulename.MajorityToWin) {
		return remaining >= max(1, len(v.Config.Voters)/2)
	}
	return remaining >= raft.Quorum(len(v.Config.Voters))
}

// tellMessage reports votes, refusals and lost election messages.
func (e *electionWatcher) tellMessage(t *Teller, r *netsim.Record) {
	from, to := raft.ID(r.Peer), raft.ID(r.Node)
	switch m := r.Payload.(type) {
	case *raft.RequestVote:
		switch s := t.view.Server(to); {
		case m.Term != e.term || s == nil:
		case r.Kind == netsim.Lost:
			t.tellRepeated(r, Other, from, fmt.Sprintf("%s's vote request to %s %s", words.Upper(from), words.Upper(to), lossText(r)))
		case s.Raft.Term == e.term && s.Raft.Vote == from:
			t.tellOnce(r, Voted, to, fmt.Sprintf("%s votes for %s", words.Upper(to), words.Upper(from)))
		default:
			t.tellOnce(r, Voted, to, fmt.Sprintf("%s does not vote for %s%s", words.Upper(to), words.Upper(from), narration.Refusal(&s.Raft, m)))
		}
	case *raft.RequestVoteReply:
		switch {
		case m.Term != e.term || !m.Granted:
		case r.Kind == netsim.Lost:
			t.tellRepeated(r, Other, from, fmt.Sprintf("%s's vote for %s %s", words.Upper(from), words.Upper(to), lossText(r)))
		case !slices.Contains(e.votes[to], words.Upper(from)):
			e.votes[to] = append(e.votes[to], words.Upper(from))
		}
	}
}

// tellRoleChange reports a server's new role in this term. A server that is down or in another term counts as a
// follower.
func (e *electionWatcher) tellRoleChange(t *Teller, r *netsim.Record, s *cluster.ServerView, old, now raft.Role) {
	name := words.Upper(s.ID)

	// With a rule off, the leader of term 2 can adopt term 3 and stay leader. It then leaves term 2 without
	// stepping down, and enters term 3 without an election.
	entersTerm := old == raft.Follower
	leavesTerm := s.Raft.Term > e.term
	if (entersTerm || leavesTerm) && keepsRole(r, s) {
		t.tell(r, Other, s.ID, fmt.Sprintf("%s sees term %d but stays %v", name, s.Raft.Term, s.Raft.Role))
		return
	}

	switch now {
	case raft.Candidate:
		t.tell(r, Other, s.ID, fmt.Sprintf("%s %sstarts an election in term %d", name, candidacyCause(r), e.term))
	case raft.Leader:
		e.tellWin(t, r, s.ID)
	default:
		t.tell(r, Stopped, s.ID, name+" "+e.withdrawalText(&t.view, r, s, old))
	}
}

func (e *electionWatcher) tellWin(t *Teller, r *netsim.Record, winner raft.ID) {
	l := t.tell(r, Elected, winner, fmt.Sprintf("%s wins term %d", words.Upper(winner), e.term))
	if votes := e.votes[winner]; len(votes) > 0 {
		l.Detail = "It has votes from " + words.List(append([]string{"itself"}, votes...)) + "."
	}

	m, isVote := r.Payload.(*raft.RequestVoteReply)
	if isVote && m.Term != e.term && t.view.Bug == "" { // with a seeded bug, this would reveal the solution
		l.explain(fmt.Sprintf("It counts the vote that %s gave in term %d.", words.Upper(raft.ID(r.Peer)), m.Term))
	}
}

// withdrawalText says why a server is no longer a candidate or the leader of this term.
func (e *electionWatcher) withdrawalText(v *cluster.View, r *netsim.Record, s *cluster.ServerView, old raft.Role) string {
	switch {
	case !s.Up:
		return v.Playback.Transition(s.ID, r.At, false) // such as "crashes"
	case s.Raft.Role == raft.Candidate:
		return fmt.Sprintf("has not won and tries again in term %d", s.Raft.Term)
	case s.Raft.Term > e.term && s.Raft.Leader != raft.None && slices.Contains(v.Without, rulename.StepDownOnHigherTerm):
		return fmt.Sprintf("accepts %s as leader of term %d", words.Upper(s.Raft.Leader), s.Raft.Term)
	case s.Raft.Term > e.term:
		return fmt.Sprintf("learns of term %d and steps down", s.Raft.Term)
	case old == raft.Candidate && s.Raft.Leader != raft.None:
		return fmt.Sprintf("accepts %s as leader", words.Upper(s.Raft.Leader))
	}
	return stepDownText(r)
}

// keepsRole reports whether a server that has just changed its term is a leader or a candidate only because it did not
// step down: the event is a message that can't start an election.
func keepsRole(r *netsim.Record, s *cluster.ServerView) bool {
	isOtherMessage := r.Kind == netsim.Delivery && !narration.CanStartElection(r.Payload)
	return isOtherMessage && s.Up && s.Raft.Role != raft.Follower
}

// candidacyCause describes what made a server a candidate, as in "times out and ".
func candidacyCause(r *netsim.Record) string {
	switch r.Payload.(type) {
	case *raft.PreVoteReply:
		return "wins a pre-vote and "
	case *raft.TimeoutNow:
		return "is asked to take over and "
	}
	if r.Kind == netsim.Timer || r.Kind == cluster.KindAction {
		return "times out and "
	}
	return ""
}
