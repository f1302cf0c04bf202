package syllabus

import (
	"slices"
	"testing"

	"raftarium/raft"
)

// The hunt of each exercise uses these features, so a difference changes grades.
func TestEachExerciseHasTheFeaturesTaughtSoFar(t *testing.T) {
	all := []raft.Feature{raft.NeedsSnapshots, raft.NeedsReads, raft.NeedsMembership}
	for number, count := range []int{0, 0, 0, 0, 0, 1, 1, 1, 2, 3, 3} {
		if got := Features(number); !slices.Equal(got, all[:count]) {
			t.Errorf("exercise %d has the features %q, want %q", number, got, all[:count])
		}
	}
}

func TestAnAddedExerciseHasTheFeaturesOfTheOneThatItContinues(t *testing.T) {
	ours := All()
	defer func() { table = ours }()
	for _, e := range ours {
		if !e.HasReference() {
			continue
		}
		table = append(slices.Clone(ours), Entry{Name: "99-own", Kind: e.Kind, Continues: e.Name})
		if got, want := Features(99), Features(e.Number()); !slices.Equal(got, want) {
			t.Errorf("an exercise that continues %s has the features %q, want %q", e.Name, got, want)
		}
	}
}
