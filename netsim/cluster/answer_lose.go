package cluster

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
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
		play:         func(search *exampleSearch) (string, bool) { return search.loseEntry(e) },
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
	voters := s.lastKnownConfig.Voters
	return s.judge.CommittedTerm(e.Index) == 0 && len(s.proofCluster().Keepers(e, voters)) >= raft.Quorum(len(voters))
}

// loseEntry steers a copy of the run until an entry is lost, with a caption for each stage.
func (search *exampleSearch) loseEntry(e proof.Position) (reason string, lost bool) {
	holders := search.session.proofCluster().Holders(e)
	search.endCaption("%s %s %v.", words.Names(holders), words.ByCount(len(holders), "has", "have"), e)

	if leader := search.usableLeader(); leader != nil && !search.has(leader, e) {
		return search.loseToLeader(leader, e)
	}
	return search.loseByElection(e)
}

// loseToLeader lets a leader that lacks the entry overwrite it.
func (search *exampleSearch) loseToLeader(leader *server, e proof.Position) (reason string, lost bool) {
	situation := fmt.Sprintf("%s leads term %d without the entry.", words.Name(leader.id), leader.status.Term)
	search.addToCaption("%s", situation)
	search.restartDown()
	search.healLinks()
	search.endCaption("%s sends AppendEntries.", words.Name(leader.id))
	return situation + " A leader overwrites entries that conflict with its log (§5.3).", search.overwrite(leader, e)
}

// loseByElection elects a rival, which then overwrites the entry.
func (search *exampleSearch) loseByElection(e proof.Position) (reason string, lost bool) {
	rival, situation := search.provideRival(e)
	if rival == nil {
		return "", false
	}
	reason = situation + " It can win an election, and a leader overwrites entries that conflict with its log (§5.3)."
	return reason, search.elect(rival.id) && search.overwrite(rival, e)
}

// overwrite runs until no server has an entry, and a leader without it has committed one of its own. Servers that
// must stay down in this example may keep the entry.
func (search *exampleSearch) overwrite(s *server, e proof.Position) bool {
	search.healLinks()
	term := s.status.Term
	lost := func() bool {
		hasCommittedOwnEntry := search.session.currentLog(s).TermAt(s.status.Commit) == term
		return hasCommittedOwnEntry && !slices.ContainsFunc(search.session.proofCluster().Holders(e), search.takesPart)
	}
	if !search.replicateUntil(s, lost) {
		return false
	}

	search.addToCaption("%s has replicated its log and committed it up to index %d.", words.Name(s.id), s.status.Commit)
	if len(search.session.proofCluster().Holders(e)) > 0 {
		search.endCaption("No running server has %v, and no later leader can have it.", e)
	} else {
		search.endCaption("No server has %v any more.", e)
	}
	return true
}
