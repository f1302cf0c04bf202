package turn

import "math/rand/v2"

// Rand replaces math/rand/v2's global source, which can't be seeded.
var Rand = rand.New(source{})

// source is SplitMix64.
type source struct{}

func (source) Uint64() uint64 {
	hide()
	x := random.Add(0x9e3779b97f4a7c15)
	show()
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// N replaces [rand.N].
func N[T ~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr](n T) T {
	return T(Rand.Uint64N(uint64(max(n, 0))))
}

// shuffle does nothing outside the bubble, where real time would decide the order of the draws.
func shuffle[T any](list []T) {
	if len(list) > 1 && inBubble() {
		Rand.Shuffle(len(list), func(i, k int) { list[i], list[k] = list[k], list[i] })
	}
}
