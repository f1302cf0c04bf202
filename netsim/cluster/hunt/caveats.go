package hunt

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// caveats collects what a seed's runs left unchecked, and what the code ignored in them.
//
// A short run can end just after its only transfer or Read, before a correct Raft has responded. So a request counts as
// ignored only if the code acted on it in none of the runs.
type caveats struct {
	unchecked []check.Omission
	ignored   []check.Ignored
	actedOn   []string
}

// add adds a run whose final verdict has been taken.
func (c *caveats) add(s *cluster.Session) {
	c.unchecked = appendNew(c.unchecked, s.Judge().Quick().Unchecked)
	c.ignored = appendNew(c.ignored, s.Ignored())
	c.actedOn = appendNew(c.actedOn, s.ActedOn())
}

// lists returns the values for Trial.Unchecked and Trial.Ignored.
func (c *caveats) lists() (unchecked []check.Omission, ignored []check.Ignored) {
	for _, r := range c.ignored {
		if !slices.Contains(c.actedOn, r.Request) {
			ignored = append(ignored, r)
		}
	}
	return c.unchecked, ignored
}

// appendNew appends the elements of more that aren't in list yet.
func appendNew[E comparable](list, more []E) []E {
	for _, e := range more {
		if !slices.Contains(list, e) {
			list = append(list, e)
		}
	}
	return list
}
