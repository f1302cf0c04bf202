package course

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	properties "raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// fragile is a machine that panics at a certain event.
type fragile struct {
	raft.Machine
	by raft.Event
}

func (f *fragile) Step(ev raft.Event, out *raft.Effects) {
	if reflect.TypeOf(ev) == reflect.TypeOf(f.by) {
		panic("not written yet")
	}
	f.Machine.Step(ev, out)
}

func (f *fragile) Clone() raft.Machine { return &fragile{f.Machine.Clone(), f.by} }

// The hunt must use the feature that an exercise is about; otherwise it could not find faults in
// it. It must not use features of later exercises.
func TestHuntUsesTheFeaturesOfTheExercise(t *testing.T) {
	slow.Test(t, "hunts in several exercises")
	for _, test := range []struct {
		by           raft.Event
		before, from int // the preceding exercise, and the first one that uses the feature
	}{
		{&raft.Compact{}, 4, 5}, {&raft.Read{}, 5, 8}, {&raft.ChangeMembership{}, 8, 9},
	} {
		for _, number := range []int{test.before, test.from} {
			t.Run(fmt.Sprintf("%T in exercise %d", test.by, number), func(t *testing.T) {
				given := Raft()
				code := Complete(cluster.Code{Raft: raft.Implementation{Name: "fragile", New: func() raft.Machine {
					return &fragile{given.New(), test.by}
				}}})
				code = restrictTo(&lab.Exercise{Number: number}, code)
				o := hunt.Default(code)
				found := false
				for seed := uint64(1); seed <= 8 && !found; seed++ {
					sc := hunt.Scenario(o, seed)
					if sc.Config.Reads == kv.ReadsByLease {
						t.Errorf("seed %d reads by lease, want another mode, because no exercise teaches leases", seed)
					}
					res, err := hunt.Run(code, sc)
					if err != nil {
						t.Fatalf("running seed %d: %v", seed, err)
					}
					found = slices.Contains(res.Properties(), properties.Contract)
				}
				expect.Equal(t, fmt.Sprintf("within 8 seeds, the hunt sent this event, which exercise %d introduces", test.from), found, number >= test.from)
			})
		}
	}
}
