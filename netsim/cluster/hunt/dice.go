package hunt

import (
	"time"

	"raftarium/netsim"
)

// domain keeps a hunt's random numbers independent of all others.
const domain = netsim.DomainUser + 3

// dice is a deterministic random number stream. Each number is a hash of the seed, the stream ID and the draw count.
type dice struct {
	seed   uint64
	draws  uint64 // number of draws so far
	stream uint64 // distinguishes streams with the same seed
}

// substream derives an independent stream from a name and a number. It draws nothing from d, so using it affects
// neither d nor any other substream.
func (d *dice) substream(name string, number int) *dice {
	named := netsim.Mix(netsim.Digest([]byte(name)), d.stream)
	return &dice{seed: d.seed, stream: netsim.Mix(named, uint64(number))}
}

func (d *dice) next() uint64 {
	d.draws++
	return netsim.Draw(d.seed, domain, d.draws, 0, d.stream)
}

// below draws a number from 0 to limit-1. It returns 0 if limit is not positive.
func (d *dice) below(limit int) int { return int(netsim.Below(d.next(), uint64(max(limit, 1)))) }

// oneIn returns true with probability 1/n.
func (d *dice) oneIn(n int) bool { return d.below(n) == 0 }

// between draws a duration from lo to hi inclusive, in steps of a microsecond.
func (d *dice) between(lo, hi time.Duration) time.Duration {
	return lo + time.Duration(d.below(int((hi-lo)/time.Microsecond)+1))*time.Microsecond
}

// pick returns one of its arguments at random. List a value twice to make it twice as likely.
func pick[T any](d *dice, of ...T) T { return of[d.below(len(of))] }
