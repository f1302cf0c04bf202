package server

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"sync"
	"testing"

	"raftarium/internal/testutil/expect"
)

func userKey(n int) []byte { return fmt.Appendf(nil, "/users/%d/profile/settings", n) }

// The keys are more than a clone of the store copies.
func TestSnapshotOfACloneIgnoresLaterWrites(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	s, model := new(machine), map[string]string{}
	var snapshots sync.WaitGroup
	defer snapshots.Wait()
	for i := range 12_000 {
		key, value := userKey(random.IntN(3000)), fmt.Sprint(i)
		got := s.store.Get(key)
		if string(got) != model[string(key)] {
			t.Fatalf("step %v: Get(%q) = %q, want %q", i, key, got, model[string(key)])
		}
		if ValueSize(s, string(key)) != len(got) {
			t.Fatalf("step %v: ValueSize(%s) = %v, want %v", i, key, ValueSize(s, string(key)), len(got))
		}
		if random.IntN(3) == 0 {
			s.store.Put(key, []byte(value))
			model[string(key)] = value
		} else {
			s.store.Append(key, []byte(value))
			model[string(key)] += value
		}
		if i%1000 == 0 {
			clone, want := s.Clone(), maps.Clone(model)
			snapshots.Go(func() {
				restored, _, err := readSnapshot(Snapshot(clone).State)
				got := map[string]string{}
				for _, e := range restored.Inspect(nil) {
					got[e.Key] = string(e.Value)
				}
				if err != nil {
					t.Errorf("step %v: reading the snapshot: %v", i, err)
					return
				}
				expect.Equal(t, fmt.Sprintf("step %d: keys in the snapshot", i), len(got), len(want))
				for key, value := range want {
					if got[key] != value {
						t.Errorf("step %d: %s is %q in the snapshot, want %q, as when the store was cloned", i, key, got[key], value)
						return
					}
				}
			})
		}
	}
}
