package cluster

import (
	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/raft"
)

// provideRival returns a rival of an entry, or nil. That is a server that lacks the entry, and can win an election. If
// the present logs have none, it tries to change them.
//
// situation has the sentences with which the next caption now begins, such as "The messages in flight arrive. S5 lacks
// the entry."
func (search *exampleSearch) provideRival(e proof.Position) (rival *server, situation string) {
	if len(search.rivals(e)) == 0 {
		search.makeRival(e)
	}
	rivals := search.rivals(e)
	if len(rivals) == 0 {
		return nil, ""
	}
	rival = search.chooseCandidate(rivals)
	search.addToCaption("%s lacks the entry.", words.Name(rival.id))
	return rival, search.captionSoFar()
}

// rivals returns the servers that can win without an entry.
func (search *exampleSearch) rivals(e proof.Position) []raft.ID {
	return search.serversThat(func(s *server) bool { return !search.has(s, e) && search.ballot(s.id).Wins })
}

// makeRival tries to change the logs so that a server can win without an entry. The attempts take turns in
// the three ways.
func (search *exampleSearch) makeRival(e proof.Position) {
	staleLeaders := search.serversThat(func(s *server) bool { return s.leading() && !search.has(s, e) })
	switch {
	case search.tactics.rivalry == byDelivery:
		search.addToCaption("The messages in flight arrive.")
		search.runUntil(search.roundTrip(), func() bool { return len(search.rivals(e)) > 0 })
	case search.tactics.rivalry == byStaleLeader && len(staleLeaders) > 0:
		search.cutLinks()
		search.addToCaption("%s still acts as leader.", words.Name(staleLeaders[0]))
		search.storeOwnEntry(search.session.serverByID(staleLeaders[0]))
	default:
		search.applyVerb("crash", "%s crashes before its log is saved.", "%s crash before their logs are saved.", search.hasUnsavedLog)
	}
}

func (search *exampleSearch) hasUnsavedLog(s *server) bool {
	return search.session.currentLog(s).End() != search.session.durableLog(s).End()
}
