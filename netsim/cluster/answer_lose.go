package cluster

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/internal/proof"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// An entry is lost if a server without it, a rival, becomes the leader and overwrites it in the other logs. Example
// (Figure 8): S1, S2 and S3 have an entry 2 of term 2, and S5 has one of term 3. S5 can win, and replace their entry.

// canLose answers whether an entry can still be lost. No needs a proof, and Yes an example.
func (s *Session) canLose(index raft.Index, term raft.Term) (Answer, error) {
	e, err := s.proofCluster().FindEntry(index, term, string(script.FactSafe))
	if err != nil {
		return Answer{}, err
	}
	question := fmt.Sprintf("Can %v still be lost?", e)
	safe, text := s.proofCluster().Safe(e)
	remark := ""
	if doubt := s.proofCluster().Doubt(); doubt != "" {
		remark = " " + sentence(doubt)
	} else if !safe && s.isUncommittedOnMajority(e) {
		remark = " The entry is on a majority, but that alone does not commit it (§5.4.2)."
	}
	if safe {
		return Answer{Question: question, Decision: No, Reason: sentence(text) + remark}, nil
	}

	found := s.findExample(exampleGoal{
		title:        fmt.Sprintf("Entry %d of term %d is lost", e.Index, e.Term),
		play:         func(search *exampleSearch) bool { return search.loseEntry(e) },
		needsRestart: s.proofCluster().SafeWhileDown(e),
	})
	if found == nil {
		reason := "No attempt to lose it succeeded. But there is no proof that it is safe: " + text + "."
		return Answer{Question: question, Decision: NotDecided, Reason: reason}, nil
	}
	a := s.answerYes(question, found.search.reason, found)
	a.Reason += remark
	return a, nil
}

// isUncommittedOnMajority reports whether a majority stores an entry, although its index is not committed.
func (s *Session) isUncommittedOnMajority(e proof.Position) bool {
	voters := s.leaderlessConfig.Voters
	return s.judge.CommittedTerm(e.Index) == 0 && len(s.proofCluster().Keepers(e, voters)) >= raft.Quorum(len(voters))
}

// loseEntry lets a server without an entry lead, and remove it from all logs.
//
// It writes the captions as it plays: addToNote collects sentences in search.nextNote, and note shows and clears them.
func (search *exampleSearch) loseEntry(e proof.Position) bool {
	holders := search.session.proofCluster().Holders(e)
	search.note("%s %s %v.", names(holders), byCount(len(holders), "has", "have"), e)
	s := search.session.leader()
	if s == nil || !search.tactics.gentle || search.session.currentLog(s).Has(e) {
		return search.loseByElection(e)
	}

	situation := fmt.Sprintf("%s leads term %d without the entry.", name(s.id), s.status.Term)
	search.reason = situation + " A leader overwrites entries that conflict with its log (§5.3)."
	search.addToNote("%s", situation)
	search.restartDown()
	search.healLinks()
	search.note("%s sends AppendEntries.", name(s.id))
	return search.overwrite(s, e)
}

// loseByElection elects a rival, which then overwrites the entry.
func (search *exampleSearch) loseByElection(e proof.Position) bool {
	if len(search.rivals(e)) == 0 {
		search.makeRival(e)
	}
	rivals := search.rivals(e)
	if len(rivals) == 0 {
		return false
	}

	s := search.chooseCandidate(rivals)
	search.addToNote("%s lacks the entry.", name(s.id))
	// The reason repeats the caption so far, such as "The messages in flight arrive. S5 lacks the entry."
	search.reason = strings.Join(search.nextNote, " ") + " It can win an election, and a leader overwrites entries that conflict with its log (§5.3)."
	return search.elect(s.id) && search.overwrite(s, e)
}

// rivals returns the servers that can win without an entry.
func (search *exampleSearch) rivals(e proof.Position) []raft.ID {
	return search.serversThat(func(s *server) bool { return !search.session.currentLog(s).Has(e) && search.ballot(s.id).Wins })
}

// rivalry is a way to get a rival if the present logs have none.
type rivalry int

const (
	byCrash       rivalry = iota // servers lose their unsaved entries
	byStaleLeader                // a leader without the entry appends one of its own term; byCrash if there is no such leader
	byDelivery                   // the messages in flight change the logs

	rivalries = 3
)

// makeRival tries to change the logs so that a server can win without an entry.
func (search *exampleSearch) makeRival(e proof.Position) {
	staleLeaders := search.serversThat(func(s *server) bool { return s.leading() && !search.session.currentLog(s).Has(e) })
	switch {
	case search.tactics.rivalry == byDelivery:
		search.addToNote("The messages in flight arrive.")
		search.runUntil(search.roundTrip(), func() bool { return len(search.rivals(e)) > 0 })
	case search.tactics.rivalry == byStaleLeader && len(staleLeaders) > 0:
		search.cutLinks()
		search.addToNote("%s still acts as leader.", name(staleLeaders[0]))
		search.storeOwnEntry(search.session.serverByID(staleLeaders[0]))
	default:
		search.applyVerb("crash", "%s crashes before its log is saved.", "%s crash before their logs are saved.", search.hasUnsavedLog)
	}
}

func (search *exampleSearch) hasUnsavedLog(s *server) bool {
	return search.session.currentLog(s).End() != search.session.durableLog(s).End()
}

// overwrite runs until no server has an entry, and a leader without it has committed one of its own.
func (search *exampleSearch) overwrite(s *server, e proof.Position) bool {
	search.healLinks()
	term := s.status.Term
	lost := func() bool {
		hasCommittedOwnEntry := search.session.currentLog(s).TermAt(s.status.Commit) == term
		return hasCommittedOwnEntry && !slices.ContainsFunc(search.session.proofCluster().Holders(e), search.mayRestart)
	}
	if !search.replicateUntil(s, lost) {
		return false
	}

	search.addToNote("%s has replicated its log and committed it up to index %d.", name(s.id), s.status.Commit)
	if len(search.session.proofCluster().Holders(e)) > 0 {
		search.note("No running server has %v, and no later leader can have it.", e)
	} else {
		search.note("No server has %v any more.", e)
	}
	return true
}
