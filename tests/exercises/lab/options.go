package lab

import "slices"

// Options controls which tests run, and how.
type Options struct {
	// Seeds overrides every test's default seeds, which count up from 1. The [Hunt] test keeps its usual number of
	// consecutive seeds, starting at the largest of these.
	Seeds []uint64
	// Only names the tests to run (all, if empty), and Skip names the tests to leave out.
	Only, Skip []string
	// Sources lists the student's files, which are searched for likely causes of a failure, such as nondeterminism.
	Sources []string
	// Whole disables the reduction of failing runs.
	Whole bool
	// UntilFailure makes [Exercise.Run] stop after the first failure.
	UntilFailure bool
}

func (o *Options) selects(name string) bool {
	return !slices.Contains(o.Skip, name) && (len(o.Only) == 0 || slices.Contains(o.Only, name))
}

// FirstSeed returns the first seed that t runs on.
func (o *Options) FirstSeed(t *Test) uint64 { return o.seeds(t)[0] }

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
		list[i] = max(first+uint64(i), 1) // 0 isn't a valid seed
	}
	return list
}
