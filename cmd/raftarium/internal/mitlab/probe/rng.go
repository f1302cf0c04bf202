package probe

import (
	"io"
	"math/rand"
	"time"
)

// rng is a counter-based random number generator. The probe keeps one per purpose, such as one per ClientEnd, so that
// an extra draw in one place doesn't disturb the others.
type rng uint64

// draw returns a number in [0, below), or 0 if that range is empty.
func (r *rng) draw(below int) int {
	*r++
	return int(splitMix(uint64(*r)) % uint64(max(below, 1)))
}

// upTo returns a random duration below d. The coarse granularity keeps recordings small.
func (r *rng) upTo(d time.Duration) time.Duration {
	const step = 20 * time.Microsecond
	return time.Duration(r.draw(int(d/step))) * step
}

// splitMix is SplitMix64's output function. It turns similar numbers into unrelated ones.
func splitMix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9
	x = (x ^ (x >> 27)) * 0x94d049bb133111eb
	return x ^ (x >> 31)
}

// Random replaces crypto/rand's Reader, so that the seed also determines clerk IDs.
var Random io.Reader = random{rand.New(rand.NewSource(int64(splitMix(thisJob.Seed))))}

// random is a seeded reader shared by all goroutines. mu guards its source.
type random struct{ source *rand.Rand }

func (r random) Read(b []byte) (int, error) {
	mu.Lock()
	defer mu.Unlock()
	return r.source.Read(b)
}
