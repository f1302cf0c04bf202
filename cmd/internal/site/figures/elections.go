package figures

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Limits for the election timeout experiment.
const (
	electionRuns = 100
	// longestOutage is how long a run waits for a new leader before giving up.
	longestOutage = 5 * time.Second
)

// outage is the period between a leader's crash and the election of its successor.
type outage struct {
	length time.Duration // capped at longestOutage
	// firstSucceeds is set if the new leader won the very next term.
	firstSucceeds bool
}

// measureOutages runs sc with electionRuns different seeds and returns the outages, shortest first. The scenario must
// crash its leader at the given time.
func measureOutages(ctx context.Context, code cluster.Code, sc script.Scenario, crash netsim.Time) (outages []outage, err error) {
	sc.Config.For = 0
	for seed := range uint64(electionRuns) {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
		sc.Config.Seed = seed + 1
		o, err := measureOutage(code, &sc, crash)
		if err != nil {
			return nil, err
		}
		outages = append(outages, o)
	}
	slices.SortStableFunc(outages, func(a, b outage) int { return cmp.Compare(a.length, b.length) })
	return outages, nil
}

func measureOutage(code cluster.Code, sc *script.Scenario, crash netsim.Time) (outage, error) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, NoHistory: true, NoProgress: true})
	if err != nil {
		return outage{}, err
	}
	s.RunTo(crash - 1)
	oldTerm := leadersTerm(s)
	s.RunTo(crash)
	if oldTerm == 0 || leadersTerm(s) != 0 {
		return outage{}, errors.New("the experiment needs a scenario whose leader crashes at its first stop")
	}

	for !s.AdvanceWithin(crash.Add(longestOutage), 1) {
		if term := leadersTerm(s); term != 0 {
			return outage{length: s.Now().Sub(crash), firstSucceeds: term == oldTerm+1}, nil
		}
	}
	return outage{length: longestOutage}, nil
}

// leadersTerm returns the term of a running leader, or 0.
func leadersTerm(s *cluster.Session) raft.Term {
	for id := raft.ID(1); !s.Glance(id).Away; id++ {
		if g := s.Glance(id); g.Up && g.Role == raft.Leader {
			return g.Term
		}
	}
	return 0
}

func countFirstSuccesses(outages []outage) (n int) {
	for _, o := range outages {
		if o.firstSucceeds {
			n++
		}
	}
	return n
}

// anyTimedOut reports whether any run ended without a new leader.
func anyTimedOut(outages []outage) bool {
	return slices.ContainsFunc(outages, func(o outage) bool { return o.length == longestOutage })
}

func averageLength(outages []outage) time.Duration {
	var total time.Duration
	for _, o := range outages {
		total += o.length
	}
	return total / time.Duration(len(outages))
}
