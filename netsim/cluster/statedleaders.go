package cluster

import (
	"fmt"
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// statedLeaders provides a run in which a table's labelled leaders really lead.
//
// A run from the table starts them as followers, and they may be unable to win another election. Yet in this table, S1
// can overwrite entry 3:
//
//	S1 (leader, term 3): 1 1
//	S2:                  1 1 2
//	S3 (crashed):        1 1
//
// So the example has to start from empty logs, and elect S1 while S3 is still up.
type statedLeaders struct {
	asked *Session // the run that the question is about

	isPlayed bool
	played   *Session // nil if there is no such run
}

// session returns a run that ends with the table's logs, leaders and faults, or nil. The first call searches for it.
func (l *statedLeaders) session() *Session {
	if !l.isPlayed {
		l.isPlayed = true
		l.played = l.play()
	}
	return l.played
}

func (l *statedLeaders) play() *Session {
	s := l.asked
	if len(l.running()) == 0 || !l.matchesTable() {
		return nil
	}
	history := script.OriginWithLeaders(s.cfg.Given, s.cfg.Servers, slices.Concat(s.Premises.Leaders, s.Premises.OldLeaders))
	if !history.Possible {
		return nil
	}
	run := playOrigin(s.code, &history, s.labels())
	if run == nil {
		return nil
	}

	l.copyFaults(run)
	run.endCaption("These are the logs in the question.")
	if run.failed {
		return nil
	}
	return run.session
}

// running returns the labelled leaders that are up, if the run is at its start.
func (l *statedLeaders) running() (ids []raft.ID) {
	for _, server := range l.asked.examCluster().Servers {
		if server.LabelledLeader && server.Up {
			ids = append(ids, server.ID)
		}
	}
	return ids
}

// matchesTable reports whether the run is still in the state that the table describes, apart from its faults. A log
// can't have changed without an election, which changes a term.
func (l *statedLeaders) matchesTable() bool {
	s := l.asked
	changedTerm := func(id raft.ID) bool {
		server := s.servers.byID(id)
		return server.up && server.status.Term != s.cfg.Given.Term(id)
	}
	ids := s.servers.ids()
	return s.proofCluster().Doubt() == "" && len(ids) == s.cfg.Servers && !slices.ContainsFunc(ids, changedTerm)
}

// copyFaults gives run the crashes and the cut links of the question.
func (l *statedLeaders) copyFaults(run *demoRun) {
	asked := l.asked.proofCluster()
	run.applyVerb("crash", "%s crashes.", "%s crash.", func(s *server) bool { return slices.Contains(asked.Faults().Down, s.id) })

	ids := run.session.servers.ids()
	run.connectOnly(ids)
	for _, from := range ids {
		for _, to := range sliceutil.Filter(ids, func(to raft.ID) bool { return to != from && asked.IsCut(from, to) }) {
			run.do("cut %v -> %v", from, to)
		}
	}
	for _, sentence := range situationOfRun(&l.asked.system).cutSentences() {
		run.addToCaption("%s", sentence)
	}
}

// advice asks for a labelled leader's term if an example may need it. It returns "", or a sentence after a space.
func (l *statedLeaders) advice() string {
	for _, id := range l.running() {
		if _, isStated := l.asked.cfg.Given.Terms[id]; !isStated {
			return fmt.Sprintf(" An example in which %s still leads needs its term, in a label like `S1 (leader, term 3)`.", l.asked.labels().Name(id))
		}
	}
	return ""
}
