package lab

import "slices"

// Options configure a run of an exercise.
type Options struct {
	// Seeds are the seeds for every test. nil selects the default seeds, from 1 on. The test of [Hunt]
	// runs only once, on the seeds from the largest of them on.
	Seeds []uint64
	// Only contains the names of the tests to run. Empty means all. Skip contains the names of
	// tests to omit.
	Only, Skip []string
	// Sources are the student's files. They are searched for causes of nondeterminism.
	Sources []string
	// Whole disables the reduction of failing runs.
	Whole bool
	// UntilFailure makes [Exercise.Run] end after the first test that fails.
	UntilFailure bool
}

// runs reports whether the options select a test.
func (o *Options) runs(name string) bool {
	return !slices.Contains(o.Skip, name) && (len(o.Only) == 0 || slices.Contains(o.Only, name))
}

// FirstSeed returns the seed of the first run of a test.
func (o *Options) FirstSeed(t *Test) uint64 { return o.seeds(t)[0] }

// seeds returns the seeds for a test.
func (o *Options) seeds(t *Test) []uint64 {
	first := uint64(1)
	if len(o.Seeds) > 0 {
		if !t.consecutive {
			return o.Seeds
		}
		first = slices.Max(o.Seeds)
	}
	n := t.Seeds
	if n == 0 {
		n = DefaultSeeds
	}
	list := make([]uint64, n)
	for i := range list {
		list[i] = max(first+uint64(i), 1) // 0 is no seed
	}
	return list
}
