package probe

import (
	"io"
	"math/rand"
	"time"
)

// rng generates a sequence of random numbers from a counter. The probe has a separate one for each
// purpose, such as each ClientEnd, so that a further draw in one place does not change all others.
type rng uint64

// draw returns a number from 0 to below-1, or 0 if there is none.
func (r *rng) draw(below int) int {
	*r++
	return int(splitMix(uint64(*r)) % uint64(max(below, 1)))
}

// upTo draws a duration below d. Its coarse steps keep recordings small.
func (r *rng) upTo(d time.Duration) time.Duration {
	const step = 20 * time.Microsecond
	return time.Duration(r.draw(int(d/step))) * step
}

// splitMix is the output function of the generator SplitMix64. It turns similar numbers into unrelated ones.
func splitMix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9
	x = (x ^ (x >> 27)) * 0x94d049bb133111eb
	return x ^ (x >> 31)
}

// Random replaces the Reader of crypto/rand, so that the seed also fixes the IDs of clerks.
var Random io.Reader = random{rand.New(rand.NewSource(int64(splitMix(thisJob.Seed))))}

// random is a seeded reader for all goroutines. mu guards its source.
type random struct{ source *rand.Rand }

func (r random) Read(b []byte) (int, error) {
	mu.Lock()
	defer mu.Unlock()
	return r.source.Read(b)
}
