package server

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/kv"
)

// modelled is a store with a simple model of its content.
type modelled struct {
	store store
	model map[string]string
}

func (m *modelled) check(t *testing.T) {
	t.Helper()
	var want []kv.KeyValue
	for _, k := range slices.Sorted(maps.Keys(m.model)) {
		if m.model[k] != "" {
			want = append(want, kv.KeyValue{Key: k, Value: []byte(m.model[k])})
		}
	}
	got := m.store.inspect(nil)
	if !slices.EqualFunc(got, want, func(a, b kv.KeyValue) bool {
		return a.Key == b.Key && bytes.Equal(a.Value, b.Value)
	}) {
		t.Fatalf("the store holds %q, want %q", got, want)
	}
}

// seen is a value that a reader received, and a copy of it.
type seen struct {
	decodedCommand []byte
	then           string
}

func TestStoreAndItsClonesEqualAModelOnRandomOperations(t *testing.T) {
	for seed := range uint64(20) {
		r := rand.New(rand.NewPCG(seed, 1))
		all := []*modelled{{model: map[string]string{}}}
		var views []seen
		for step := range 3000 {
			m := all[r.IntN(len(all))]
			key := fmt.Sprint("k", r.IntN(12))
			value := fmt.Sprint(step, " ")[:r.IntN(3)]
			switch r.IntN(20) {
			case 0:
				c := &modelled{store: m.store.clone(), model: maps.Clone(m.model)}
				if len(all) < 6 {
					all = append(all, c)
				} else {
					all[r.IntN(len(all))] = c
				}
			case 1, 2:
				m.store.put([]byte(key), []byte(value))
				m.model[key] = value
			case 3, 4, 5, 6:
				got := m.store.get([]byte(key))
				if string(got) != m.model[key] {
					t.Fatalf("seed %d step %d: get %s gives %q, want %q", seed, step, key, got, m.model[key])
				}
				if cap(got) != len(got) {
					t.Fatalf("seed %d step %d: get gives a slice with %d bytes of room", seed, step, cap(got)-len(got))
				}
				views = append(views, seen{decodedCommand: got, then: string(got)})
			default:
				m.store.append([]byte(key), []byte(value))
				m.model[key] += value
			}
		}
		for _, m := range all {
			m.check(t)
		}
		for _, v := range views {
			if string(v.decodedCommand) != v.then {
				t.Fatalf("seed %d: a value that was read as %q became %q", seed, v.then, v.decodedCommand)
			}
		}
	}
}

func TestAppendDoesNotChangeAClone(t *testing.T) {
	var s store
	s.put([]byte("k"), []byte("a"))
	s.append([]byte("k"), []byte("b")) // now in its own buffer with spare capacity
	older := s.get([]byte("k"))
	c := s.clone()
	s.append([]byte("k"), []byte("original"))
	c.append([]byte("k"), []byte("clone"))
	d := c.clone()
	d.append([]byte("k"), []byte("!"))
	c.append([]byte("k"), []byte("?"))
	for _, tc := range []struct {
		name string
		got  []byte
		want string
	}{
		{"decodedCommand from before", older, "ab"},
		{"original", s.get([]byte("k")), "aboriginal"},
		{"clone", c.get([]byte("k")), "abclone?"},
		{"clone of the clone", d.get([]byte("k")), "abclone!"},
	} {
		if string(tc.got) != tc.want {
			t.Errorf("%s holds %q, want %q", tc.name, tc.got, tc.want)
		}
	}
}

func TestStoreDoesNotChangeItsArguments(t *testing.T) {
	given := []byte("value and what stands behind it")
	before := string(given)
	var s store
	s.put([]byte("k"), given[:5])
	s.append([]byte("k"), []byte("XXXX"))
	s.append([]byte("l"), given[:5])
	s.append([]byte("l"), []byte("XXXX"))
	if string(given) != before {
		t.Errorf("the bytes given to the store became %q", given)
	}
}

func TestAppendCostsNoMoreForALongValue(t *testing.T) {
	var s store
	key, piece := []byte("k"), bytes.Repeat([]byte("x"), 10)
	copies, last := 0, 0
	const n = 100_000
	for range n {
		s.append(key, piece)
		if c := cap(s.recent[0].value); c != last {
			copies, last = copies+1, c
		}
	}
	if copies > 60 { // a growth by a quarter makes about 50
		t.Errorf("%d appends moved the value %d times", n, copies)
	}
}

func TestEqualContentsHaveEqualStateWhateverTheOrder(t *testing.T) {
	var a, b store
	for i := range 50 {
		a.put(fmt.Append(nil, i), []byte("v"))
		b.append(fmt.Append(nil, 49-i), []byte("v"))
	}
	if !bytes.Equal(a.appendState(nil, 0), b.appendState(nil, 0)) {
		t.Error("the same keys and values, put in another order, give other state bytes")
	}
}

// Servers flush and restore at different indices. The judge and the snapshots compare their bytes.
func TestEqualContentsHaveEqualStateWhateverTheFlushesAndRestores(t *testing.T) {
	for seed := range uint64(12) {
		r := rand.New(rand.NewPCG(seed, 2))
		keys := []int{5, maxRecent, 3 * maxRecent}[seed%3]
		var stores [3]store
		for step := range 4 * keys {
			key := fmt.Append(nil, "k", r.IntN(keys))
			value := []byte("abc"[:r.IntN(3)])
			appends := r.IntN(2) == 0
			for i := range stores {
				if appends {
					stores[i].append(key, value)
				} else {
					stores[i].put(key, value)
				}
			}
			if r.IntN(keys) >= 3 {
				continue
			}
			if r.IntN(2) == 0 {
				stores[1].flush()
			} else {
				stores[2] = restored(t, stores[2].appendState(nil, 0))
			}
			want := stores[0].appendState(nil, 0)
			for i := range stores {
				if !bytes.Equal(stores[i].appendState(nil, 0), want) {
					t.Fatalf("seed %d, step %d: store %d has another encoding than store 0", seed, step, i)
				}
			}
		}
	}
}

// Snapshots of the releases up to 41563ed can have keys with empty values.
func TestEncodingWithEmptyValuesOpens(t *testing.T) {
	for _, keys := range []int{4, 2 * maxRecent} {
		var want store
		encoded := binary.AppendUvarint(nil, uint64(keys))
		for i := range keys {
			key, value := fmt.Appendf(nil, "k%05d", i), []byte("v"[:i%2])
			encoded = appendEntry(encoded, key, value)
			want.put(key, value)
		}
		got := restored(t, encoded)
		if !bytes.Equal(got.appendState(nil, 0), want.appendState(nil, 0)) {
			t.Errorf("%d keys: the restored store differs from one that had the same Puts", keys)
		}
	}
}

func restored(t *testing.T, encoded []byte) store {
	t.Helper()
	s, rest, err := readStore(encoded)
	if err != nil || len(rest) > 0 {
		t.Fatalf("error %v, %d unread bytes", err, len(rest))
	}
	return s
}
