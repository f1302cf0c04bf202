package store

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
)

// modelled is a store with a simple model of its content.
type modelled struct {
	store Store
	model map[string]string
}

func (m *modelled) check(t *testing.T, when string) {
	t.Helper()
	var want []kv.KeyValue
	for _, k := range slices.Sorted(maps.Keys(m.model)) {
		if m.model[k] != "" {
			want = append(want, kv.KeyValue{Key: k, Value: []byte(m.model[k])})
		}
	}
	got := m.store.Inspect(nil)
	for i := range min(len(got), len(want)) {
		if got[i].Key != want[i].Key {
			t.Fatalf("%s: Inspect's key %d differs %s", when, i, difference([]byte(got[i].Key), []byte(want[i].Key)))
		}
		if !bytes.Equal(got[i].Value, want[i].Value) {
			t.Fatalf("%s: the value of %.40q differs %s", when, got[i].Key, difference(got[i].Value, want[i].Value))
		}
	}
	if n := min(len(got), len(want)); len(got) != len(want) {
		t.Fatalf("%s: the store has the extra entries %.40q and lacks %.40q", when, got[n:], want[n:])
	}
}

// difference shows two long values around their first differing byte.
func difference(got, want []byte) string {
	at := 0
	for at < min(len(got), len(want)) && got[at] == want[at] {
		at++
	}
	from := max(at-10, 0)
	return fmt.Sprintf("around byte %d: got %.40q (%d bytes in all), want %.40q (%d bytes)", at, got[from:], len(got), want[from:], len(want))
}

// seen is a value that a reader received, and a copy of it.
type seen struct {
	value []byte
	then  string
}

func TestStoreAndItsClonesEqualAModelOnRandomOperations(t *testing.T) {
	for seed := range uint64(20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			all := []*modelled{{model: map[string]string{}}}
			var views []seen
			for step := range 3000 {
				m := all[r.IntN(len(all))]
				key := fmt.Sprint("k", r.IntN(12))
				value := fmt.Sprint(step, " ")[:r.IntN(3)]
				switch r.IntN(20) {
				case 0:
					c := &modelled{store: m.store.Clone(), model: maps.Clone(m.model)}
					if len(all) < 6 {
						all = append(all, c)
					} else {
						all[r.IntN(len(all))] = c
					}
				case 1, 2:
					m.store.Put([]byte(key), []byte(value))
					m.model[key] = value
				case 3, 4, 5, 6:
					got := m.store.Get([]byte(key))
					if string(got) != m.model[key] {
						t.Fatalf("step %d: Get(%q) = %q, want %q", step, key, got, m.model[key])
					}
					if cap(got) != len(got) {
						t.Fatalf("step %d: Get's result has %d bytes of spare capacity, want 0, so that an append can't write into the store", step, cap(got)-len(got))
					}
					views = append(views, seen{value: got, then: string(got)})
				default:
					m.store.Append([]byte(key), []byte(value))
					m.model[key] += value
				}
			}
			for _, m := range all {
				m.check(t, "after 3000 operations")
			}
			for _, v := range views {
				if string(v.value) != v.then {
					t.Fatalf("a value that was read as %q became %q, want it unchanged", v.then, v.value)
				}
			}
		})
	}
}

func TestAppendDoesNotChangeAClone(t *testing.T) {
	var s Store
	s.Put([]byte("k"), []byte("a"))
	s.Append([]byte("k"), []byte("b")) // now in its own buffer with spare capacity
	older := s.Get([]byte("k"))
	c := s.Clone()
	s.Append([]byte("k"), []byte("original"))
	c.Append([]byte("k"), []byte("clone"))
	d := c.Clone()
	d.Append([]byte("k"), []byte("!"))
	c.Append([]byte("k"), []byte("?"))
	for _, tc := range []struct {
		name string
		got  []byte
		want string
	}{
		{"value from before", older, "ab"},
		{"original", s.Get([]byte("k")), "aboriginal"},
		{"clone", c.Get([]byte("k")), "abclone?"},
		{"clone of the clone", d.Get([]byte("k")), "abclone!"},
	} {
		if string(tc.got) != tc.want {
			t.Errorf("%s holds %q, want %q", tc.name, tc.got, tc.want)
		}
	}
}

func TestStoreDoesNotChangeItsArguments(t *testing.T) {
	given := []byte("value and what stands behind it")
	before := string(given)
	var s Store
	s.Put([]byte("k"), given[:5])
	s.Append([]byte("k"), []byte("XXXX"))
	s.Append([]byte("l"), given[:5])
	s.Append([]byte("l"), []byte("XXXX"))
	expect.Equal(t, "caller's buffer", string(given), before)
}

func TestAppendCostsNoMoreForALongValue(t *testing.T) {
	var s Store
	key, piece := []byte("k"), bytes.Repeat([]byte("x"), 10)
	copies, last := 0, 0
	const n = 100_000
	for range n {
		s.Append(key, piece)
		if c := cap(s.recent[0].value); c != last {
			copies, last = copies+1, c
		}
	}
	if copies > 60 { // a growth by a quarter makes about 50
		t.Errorf("%d appends moved the value %d times, want at most 60", n, copies)
	}
}

func TestEncodingIgnoresTheOrderOfWrites(t *testing.T) {
	var a, b Store
	for i := range 50 {
		a.Put(fmt.Append(nil, i), []byte("v"))
		b.Append(fmt.Append(nil, 49-i), []byte("v"))
	}
	expect.DeepEqual(t, "encoding after writes in reverse order", b.AppendTo(nil, 0), a.AppendTo(nil, 0))
}

// Servers flush and restore at different indices. The judge and the snapshots compare their bytes.
func TestEncodingIgnoresFlushesAndRestores(t *testing.T) {
	for seed := range uint64(slow.Count(3, 12)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 2))
			keys := []int{5, maxRecent, 3 * maxRecent}[seed%3]
			var stores [3]Store
			for step := range 4 * keys {
				key := fmt.Append(nil, "k", r.IntN(keys))
				value := []byte("abc"[:r.IntN(3)])
				appends := r.IntN(2) == 0
				for i := range stores {
					if appends {
						stores[i].Append(key, value)
					} else {
						stores[i].Put(key, value)
					}
				}
				if r.IntN(keys) >= 3 {
					continue
				}
				if r.IntN(2) == 0 {
					stores[1].flush()
				} else {
					stores[2] = restored(t, stores[2].AppendTo(nil, 0))
				}
				want := stores[0].AppendTo(nil, 0)
				for i := range stores {
					if got := stores[i].AppendTo(nil, 0); !bytes.Equal(got, want) {
						t.Fatalf("step %d: the %s store's encoding differs from the plain store's %s", step, []string{"plain", "flushed", "restored"}[i], difference(got, want))
					}
				}
			}
		})
	}
}

// Snapshots of the releases up to 41563ed can have keys with empty values.
func TestEncodingWithEmptyValuesOpens(t *testing.T) {
	for _, keys := range []int{4, 2 * maxRecent} {
		t.Run(fmt.Sprint(keys, " keys"), func(t *testing.T) {
			var want Store
			encoded := binary.AppendUvarint(nil, uint64(keys))
			for i := range keys {
				key, value := fmt.Appendf(nil, "k%05d", i), []byte("v"[:i%2])
				encoded = appendEntry(encoded, key, value)
				want.Put(key, value)
			}
			got := restored(t, encoded)
			if got, want := got.AppendTo(nil, 0), want.AppendTo(nil, 0); !bytes.Equal(got, want) {
				t.Errorf("the restored store and one with the same Puts are encoded differently %s", difference(got, want))
			}
		})
	}
}

func restored(t *testing.T, encoded []byte) Store {
	t.Helper()
	s, rest, err := Decode(encoded)
	if err != nil || len(rest) > 0 {
		t.Fatalf("Decode returned the error %v and %v unread bytes, want neither", err, len(rest))
	}
	return s
}

// Many keys differ only in their last bytes, or in their number of zeros.
func TestKeysWithEqualPrefixesKeepTheirOrder(t *testing.T) {
	for seed := range uint64(20) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 2))
			m := modelled{model: map[string]string{}}
			for range 300 {
				key := make([]byte, r.IntN(11))
				for i := max(len(key)-3, 0); i < len(key); i++ {
					key[i] = []byte{0, 1, 0xff}[r.IntN(3)]
				}
				m.store.Append(key, []byte("x"))
				m.model[string(key)] += "x"
			}
			m.check(t, "after 300 Appends")

			decoded, _, err := Decode(m.store.AppendTo(nil, 0))
			if err != nil {
				t.Fatalf("decoding the store: %v", err)
			}
			clone := decoded.Clone()
			for key, want := range m.model {
				if got := clone.Get([]byte(key)); string(got) != want {
					t.Fatalf("the clone of the decoded store has %q at %q, want %q", got, key, want)
				}
			}
		})
	}
}

func TestDecodeSaysWhatIsWrong(t *testing.T) {
	for encoded, want := range map[string]string{
		"":                       "number of keys",
		"\x01\x05x":              "key 1 of 1 is cut short",
		"\x01\x01x\x05y":         `the value of key "x" is cut short`,
		"\x02\x01x\x00\x01x\x00": `key "x" follows "x"`,
		"\x02\x01y\x00\x01x\x00": `key "x" follows "y"`,
	} {
		if _, _, err := Decode([]byte(encoded)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Decode(%q): got %v, want an error that says %q", encoded, err, want)
		}
	}
}

func TestAppendToKeepsItsPrefixAndReservesSpace(t *testing.T) {
	for _, size := range []int{1000, 2 << 20} {
		var s Store
		s.Put([]byte("k"), make([]byte, size))
		b := s.AppendTo([]byte("prefix"), size)
		if !bytes.HasPrefix(b, []byte("prefix")) {
			t.Errorf("AppendTo(\"prefix\", %d) starts with %.6q, want \"prefix\"", size, b)
		}
		if spare := cap(b) - len(b); spare < size {
			t.Errorf("AppendTo left %d bytes of spare capacity, want at least the requested %d", spare, size)
		}
	}
}

func TestEmptyKeyCanBeCleared(t *testing.T) {
	var m modelled
	m.store.Put(nil, []byte("v"))
	m.store.Put(nil, nil)
	m.check(t, "after clearing the empty key")
}

func TestSharedStoresStayIndependent(t *testing.T) {
	key := []byte("k")
	for seed := range uint64(50) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 3))
			var stores [3]Store
			var want [3]string
			for step := range 100 {
				i := r.IntN(len(stores))
				value := strings.Repeat([]string{"a", "b"}[r.IntN(2)], []int{1, 2, minShared}[r.IntN(3)])
				switch r.IntN(8) {
				case 0:
					stores[i].Put(key, []byte(value))
					want[i] = value
				case 1, 2:
					from := r.IntN(len(stores))
					stores[i] = stores[from].Share()
					want[i] = want[from]
				default:
					stores[i].Append(key, []byte(value))
					want[i] += value
				}
				for k := range stores {
					if got := stores[k].Get(key); string(got) != want[k] {
						t.Fatalf("step %d: after changing store %d, store %d's value is wrong %s", step, i, k, difference(got, []byte(want[k])))
					}
				}
			}
		})
	}
}
