package server

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"runtime"
	"sync"
	"testing"
)

func userKey(n int) []byte { return fmt.Appendf(nil, "/users/%d/profile/settings", n) }

func TestSnapshotOfACloneIgnoresLaterWrites(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	s, model := new(machine), map[string]string{}
	var snapshots sync.WaitGroup
	defer snapshots.Wait()
	for i := range 12 * maxCells {
		key, value := userKey(random.IntN(3*maxCells)), fmt.Sprint(i)
		if got := s.store.get(key); string(got) != model[string(key)] || ValueSize(s, string(key)) != len(got) {
			t.Fatalf("step %d: %s is %q, want %q", i, key, got, model[string(key)])
		}
		if random.IntN(3) == 0 {
			s.store.put(key, []byte(value))
			model[string(key)] = value
		} else {
			s.store.append(key, []byte(value))
			model[string(key)] += value
		}
		if i%1000 == 0 {
			clone, want := s.Clone(), maps.Clone(model)
			snapshots.Go(func() {
				restored, _, err := readSnapshot(Snapshot(clone).State)
				got := map[string]string{}
				restored.each(func(key string, value []byte) { got[key] = string(value) })
				if err != nil || !maps.Equal(got, want) {
					t.Errorf("step %d: the snapshot differs: %d keys, want %d; error: %v", i, len(got), len(want), err)
				}
			})
		}
	}
}

func TestSmallValuesDoNotKeepTheirChunks(t *testing.T) {
	const keys = 10 * maxCells
	var s store
	before := liveHeap()
	for i := range keys {
		s.put(userKey(i), make([]byte, chunkSize)[:1])
	}
	if held := liveHeap() - before; held > keys*chunkSize/4 || len(s.get(userKey(0))) != 1 {
		t.Errorf("%d values of one byte hold %d bytes", keys, held)
	}
}

func BenchmarkMillionKeys(b *testing.B) {
	s, value := new(machine), make([]byte, 70)
	random := rand.New(rand.NewPCG(1, 1))
	insert := func() { s.store.put(userKey(random.IntN(1e9)), value) }
	for range 1_000_000 {
		insert()
	}
	for _, op := range []struct {
		name string
		run  func()
	}{{"snapshot", func() { Snapshot(s) }}, {"clone", func() { s.Clone() }}, {"insert", insert}} {
		b.Run(op.name, func(b *testing.B) {
			for b.Loop() {
				op.run()
			}
		})
	}
}

func liveHeap() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}
