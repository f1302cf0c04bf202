package probe

import "time"

// rng is a sequence of random numbers.
type rng uint64

func (r *rng) draw(below int) int {
	*r++
	return int(splitMix(uint64(*r)) % uint64(max(below, 1)))
}

// upTo draws a duration. Its coarse steps keep recordings small.
func (r *rng) upTo(d time.Duration) time.Duration {
	const step = 20 * time.Microsecond
	return time.Duration(r.draw(int(d/step))) * step
}

// splitMix is the output function of SplitMix64.
func splitMix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
