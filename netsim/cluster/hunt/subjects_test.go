package hunt

import (
	"testing"

	"raftarium/tests/builtin"
)

func TestEachSeedGivesEverySubjectItsShareOfShortRuns(t *testing.T) {
	o := Default(builtin.Code())
	for seed := range uint64(30) {
		runs := map[string]int{}
		for run := range ShortRuns {
			runs[subjectOf(&o, shortSeed(seed, run)).name]++
		}
		for _, s := range subjects {
			if runs[s.name] != s.share {
				t.Errorf("seed %d has %d short runs of the subject %q, want its share of %d", seed, runs[s.name], s.name, s.share)
			}
		}
	}
}
