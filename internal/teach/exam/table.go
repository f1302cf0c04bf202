package exam

import (
	"maps"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// A table says less than a run needs. This file fills in the rest, for the questions that start a cluster from it.

// IsTable reports whether sc only describes logs, perhaps with crashes and a partition at the start.
func IsTable(sc *script.Scenario) bool {
	tellsStory := func(step script.Step) bool {
		crash, _ := step.Action.(script.Crash)
		_, isPartition := step.Action.(script.Partition)
		isFault := len(crash.Servers.IDs) > 0 || isPartition
		return step.At != 0 || !isFault
	}
	return !sc.Config.Given.IsZero() && !sc.HasStep(tellsStory)
}

// HasActions reports whether sc does anything that a table can't state, or switches a rule off.
func HasActions(sc *script.Scenario) bool {
	return (len(sc.Steps) > 0 && !IsTable(sc)) || len(sc.Futures) > 0 || len(sc.Config.Without) > 0
}

// OpenTable returns the session in which to ask questions about a table. Its faults are still ahead. It has the terms of
// [WithPossibleTerms], and no load, so an example shows only the commands that it needs.
func OpenTable(code cluster.Code, table *script.Scenario) (*cluster.Session, error) {
	sc := *WithPossibleTerms(table)
	sc.Config.Workload = script.NoWorkload
	sc.Config.Clients = 1
	if namesOtherClients := len(sc.Misfits()) > 0; namesOtherClients {
		sc.Config.Clients = table.Config.Clients
	}

	s, err := cluster.Open(code, &sc, cluster.Options{Trace: -1})
	if err != nil {
		return nil, err
	}
	s.AnswerFor(table)
	return s, nil
}

// WithPossibleTerms returns a copy of sc in which each server without a stated term is in the lowest term that makes the
// logs possible. It returns sc itself if the default terms work, or if no terms do.
func WithPossibleTerms(sc *script.Scenario) *script.Scenario {
	given := sc.Config.Given
	hasTerm := func(id raft.ID) bool {
		_, isStated := given.Terms[id]
		return isStated
	}
	unstated := slices.DeleteFunc(script.FirstServers(sc.Config.Servers), hasTerm)
	if given.IsZero() || len(unstated) == 0 {
		return sc
	}
	defaultTerm := given.Term(unstated[0])

	// Origin chooses the terms itself, unless the file states some of them, or has a line that it refuses.
	origin, refusal := sc.Origin()
	for extra := raft.Term(0); refusal != nil && !origin.Possible && extra <= maxExtraTerms; extra++ {
		logsAlone := script.Scenario{Config: withTerm(sc, unstated, defaultTerm+extra).Config}
		origin, _ = logsAlone.Origin() // an error means that the logs exceed a limit, which the run reports
	}
	if !origin.Possible {
		return sc
	}
	if term := origin.Terms[unstated[0]-1]; term > defaultTerm && term <= script.MaxGivenTerm {
		return withTerm(sc, unstated, term)
	}
	return sc
}

// maxExtraTerms is how many leaders without a surviving entry the search for an origin allows in a row.
const maxExtraTerms = 3

// withTerm returns a copy of sc that states the current term of some servers.
func withTerm(sc *script.Scenario, servers []raft.ID, term raft.Term) *script.Scenario {
	terms := map[raft.ID]raft.Term{}
	maps.Copy(terms, sc.Config.Given.Terms)
	for _, id := range servers {
		terms[id] = term
	}
	stated := *sc
	stated.Config.Given.Terms = terms
	stated.AsWritten = sc
	return &stated
}
