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

// The size of the experiment with election timeouts.
const (
	electionRuns = 100
	// longestOutage is the time after which a run ends without a leader.
	longestOutage = 5 * time.Second
)

// outage is the time from the crash of a leader until the next one is elected.
type outage struct {
	length time.Duration // longestOutage if there is no leader by then
	// firstSucceeds reports that the next leader wins the term after that of the crashed one.
	firstSucceeds bool
}

// elections runs a scenario with many seeds. Its leader must crash at the time crash.
// The outages are in the order of their lengths.
func elections(ctx context.Context, code cluster.Code, sc script.Scenario, crash netsim.Time) (outages []outage, err error) {
	sc.Config.For = 0
	for seed := range uint64(electionRuns) {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
		sc.Config.Seed = seed + 1
		o, err := outageOf(code, &sc, crash)
		if err != nil {
			return nil, err
		}
		outages = append(outages, o)
	}
	slices.SortStableFunc(outages, func(a, b outage) int { return cmp.Compare(a.length, b.length) })
	return outages, nil
}

func outageOf(code cluster.Code, sc *script.Scenario, crash netsim.Time) (outage, error) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, NoHistory: true, NoProgress: true})
	if err != nil {
		return outage{}, err
	}
	advance(s, crash-1)
	oldTerm := leadersTerm(s)
	advance(s, crash)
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

// hasEndless reports whether a run was ended before it had a leader.
func hasEndless(outages []outage) bool {
	return slices.ContainsFunc(outages, func(o outage) bool { return o.length == longestOutage })
}

func averageLength(outages []outage) time.Duration {
	var total time.Duration
	for _, o := range outages {
		total += o.length
	}
	return total / time.Duration(len(outages))
}
