package store

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func userKey(n int) []byte { return fmt.Appendf(nil, "/users/%d/profile/settings", n) }

func TestSmallValuesDoNotKeepTheirChunks(t *testing.T) {
	const keys = 10 * maxRecent
	const chunkSize = 4096
	var s Store
	before := liveHeap()
	for i := range keys {
		s.Put(userKey(i), make([]byte, chunkSize)[:1])
	}
	held := liveHeap() - before
	if held > keys*chunkSize/4 {
		t.Errorf("%v one-byte values, each cut from a 4 KiB chunk, hold %v bytes of heap, want at most %v", keys, held, keys*chunkSize/4)
	}
	expect.Equal(t, "length of the first value", len(s.Get(userKey(0))), 1)
}

func TestTreeHasValuesOfAllSizes(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	var tr tree
	model := map[string]string{}
	for i := range 100 {
		var cells []*entry
		for range 1 + random.IntN(100) {
			size := []int{1, 50, 50, 50, blockSize, 3 * blockSize}[random.IntN(6)]
			cells = append(cells, &entry{key: string(userKey(random.IntN(500))), value: bytes.Repeat([]byte{byte(i)}, random.IntN(size))})
		}
		if i%7 == 3 {
			cells = append(cells, &entry{key: "", value: []byte{byte(i)}}, &entry{key: strings.Repeat("k", 200)})
		}
		slices.SortFunc(cells, func(a, b *entry) int { return strings.Compare(a.key, b.key) })
		cells = slices.CompactFunc(cells, func(a, b *entry) bool { return a.key == b.key })
		for _, c := range cells {
			model[c.key] = string(c.value)
		}
		tr.merge(cells)
		var got, want []byte
		tr.each(func(key, value []byte) { got = appendEntry(got, key, value) })
		for _, key := range slices.Sorted(maps.Keys(model)) {
			if want = appendEntry(want, key, []byte(model[key])); string(tr.get(key)) != model[key] {
				t.Fatalf("step %d: get(%q) = %.20q, want %.20q", i, key, tr.get(key), model[key])
			}
		}
		if !bytes.Equal(got, want) {
			t.Fatalf("step %d: the entries that tree.each yields differ from the written ones %s", i, difference(got, want))
		}
		tr.blocks.Scan(func(first string, block []byte) bool {
			key, _, rest := firstEntry(block)
			if string(key) != first {
				t.Fatalf("step %v: the block under %q begins with %q, want the same key", i, first, key)
			}
			if len(block) > blockSize && len(rest) > 0 {
				t.Fatalf("step %v: a block with several entries has %v bytes, want at most %v", i, len(block), blockSize)
			}
			return true
		})
		if i%20 == 19 {
			tr = tree{}
			tr.add(got)
		}
	}
}

// The numbers of keys and the sizes of values lie around each limit of the encoding.
func TestStoreEqualsAMapAtEachBoundary(t *testing.T) {
	sizes := []int{0, 0, 1, 0x7f, 0x80, minShared, blockSize - 40, blockSize}
	for _, keys := range []int{0, 1, maxRecent - 1, maxRecent, maxRecent + 1, 2*maxRecent + 1} {
		t.Run(fmt.Sprint(keys, " keys"), func(t *testing.T) {
			random := rand.New(rand.NewPCG(uint64(keys), 1))
			s, model := new(Store), map[string]string{}
			check := func(when string) {
				got, size := map[string]string{}, 0
				for _, e := range s.Inspect(nil) {
					got[e.Key] = string(e.Value)
				}
				for key, value := range model {
					size += entrySize([]byte(key), []byte(value))
					if got[key] != value {
						t.Fatalf("%s: Inspect's value of %s differs %s", when, key, difference([]byte(got[key]), []byte(value)))
					}
					if got := s.Get([]byte(key)); string(got) != value {
						t.Fatalf("%s: Get(%q) differs %s", when, key, difference(got, []byte(value)))
					}
				}
				clone := s.Clone()
				expect.Equal(t, when+": size in bytes", s.Size(), size)
				expect.Equal(t, when+": clone's size in bytes", clone.Size(), size)
				if len(got) > len(model) {
					t.Fatalf("%s: Inspect lists %d keys, want at most the %d written ones", when, len(got), len(model))
				}
			}
			for round := range 3 {
				for _, n := range random.Perm(keys) {
					key, value := userKey(n), strings.Repeat(string(rune('a'+round)), sizes[random.IntN(len(sizes))]+random.IntN(2)*random.IntN(20))
					if random.IntN(3) == 0 {
						s.Append(key, []byte(value))
						value = model[string(key)] + value
					} else {
						s.Put(key, []byte(value))
					}
					model[string(key)] = value
				}
				check("after writes")
				*s = restored(t, s.AppendTo(nil, 0))
				check("after a restore")
			}
		})
	}
}

func TestEmptyValuesFreeTheirKeys(t *testing.T) {
	const keys, size = 8 * maxRecent, 2000
	s := new(Store)
	before := liveHeap()
	for _, value := range [][]byte{make([]byte, size), nil} {
		for i := range keys {
			s.Put(userKey(i), value)
		}
	}
	held := liveHeap() - before
	if held > keys*size/20 {
		t.Errorf("%v deleted keys use %v bytes, want at most %v", keys, held, keys*size/20)
	}
	expect.Equal(t, "size after emptying all values", s.Size(), 0)
	if len(s.Inspect(nil)) > maxRecent {
		t.Errorf("after emptying all values, Inspect lists %v keys, want at most %v", len(s.Inspect(nil)), maxRecent)
	}
}

func TestLargeStoreNeedsLittleMoreThanItsSize(t *testing.T) {
	slow.Test(t, "needs a large store")
	const keys, size = 50_000, 100
	var s Store
	value := make([]byte, size)
	before := liveHeap()
	for i := range keys {
		key := userKey(i * 7919 % keys)
		s.Put(key, value[len(key):])
	}
	held := liveHeap() - before
	if held > keys*size*7/5 {
		t.Errorf("%v entries of %v bytes use %v bytes, want at most %v", keys, size, held, keys*size*7/5)
	}
	expect.Equal(t, "the first key is missing", s.Get(userKey(0)) == nil, false)
}

func BenchmarkMillionKeys(b *testing.B) {
	s, value := new(Store), make([]byte, 70)
	random := rand.New(rand.NewPCG(1, 1))
	insert := func() { s.Put(userKey(random.IntN(1e9)), value) }
	for range 1_000_000 {
		insert()
	}
	for _, op := range []struct {
		name string
		run  func()
	}{{"snapshot", func() { s.AppendTo(nil, 0) }}, {"clone", func() { s.Clone() }}, {"insert", insert}} {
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
