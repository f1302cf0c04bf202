package suite

import (
	"time"

	"raftarium/netsim"
)

// These domains keep the suite's random numbers independent of the simulation's.
const (
	domainMix netsim.Domain = netsim.DomainUser + 100 + iota
	domainPartition
	domainChoice
)

// dice is a test's deterministic random number stream.
type dice struct {
	seed  uint64
	draws uint64 // number of draws so far
}

func (d *dice) draw(domain netsim.Domain) uint64 {
	d.draws++
	return netsim.Draw(d.seed, domain, d.draws, 0, 0)
}

// below returns a random number from 0 to n-1.
func (d *dice) below(n int) int { return int(netsim.Below(d.draw(domainChoice), uint64(n))) }

// upTo returns a random duration shorter than limit.
func (d *dice) upTo(limit time.Duration) time.Duration {
	return time.Duration(d.below(int(limit/time.Microsecond))) * time.Microsecond
}
