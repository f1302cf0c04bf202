package hunt

import (
	"time"

	"raftarium/netsim"
)

// domain separates the random numbers of a hunt from all others.
const domain = netsim.DomainUser + 3

// dice is a stream of random numbers for one seed.
type dice struct {
	seed, n uint64
	stream  uint64 // separates sequences with equal seeds
}

// fork returns a separate stream for a name and a number. It draws nothing from d, so the use of one
// fork changes neither d nor another fork.
func (d *dice) fork(name string, number int) *dice {
	named := netsim.Mix(netsim.Digest([]byte(name)), d.stream)
	return &dice{seed: d.seed, stream: netsim.Mix(named, uint64(number))}
}

func (d *dice) next() uint64 {
	d.n++
	return netsim.Draw(d.seed, domain, d.n, 0, d.stream)
}

func (d *dice) below(limit int) int { return int(netsim.Below(d.next(), uint64(max(limit, 1)))) }

// once returns true with probability 1/n.
func (d *dice) once(n int) bool { return d.below(n) == 0 }

// between draws a duration, in steps of a microsecond.
func (d *dice) between(lo, hi time.Duration) time.Duration {
	return lo + time.Duration(d.below(int((hi-lo)/time.Microsecond)+1))*time.Microsecond
}

func pick[T any](d *dice, of ...T) T { return of[d.below(len(of))] }
