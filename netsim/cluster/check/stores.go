package check

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
)

// A server might claim to have skipped a duplicate but execute it anyway, so its store is also compared with the model.
// A key with an empty value counts as absent.

// checkStore implements [Judge.Store].
func checkStore(f *findings, m *model, s *server, st *kv.ServerStatus) {
	upToDate := st.Applied == m.lastIndex()
	if !upToDate || m.accuracy != exact {
		return
	}

	missingKeys := 0 // the model's key count minus the server's
	for k := range m.keys {
		if m.keys[k].val.n > 0 {
			missingKeys++
		}
	}
	for k := range st.Keys {
		if stored := &st.Keys[k]; len(stored.Value) > 0 {
			missingKeys--
			checkValue(f, m, s, stored)
		}
	}
	if missingKeys > 0 {
		f.fail(ExactlyOnce, s.id, "%v's store lacks %s that committed operations wrote, although it has applied index %d", s.id, words.Count(missingKeys, "key"), st.Applied)
	}
}

// checkValue compares one of a server's keys with the model.
func checkValue(f *findings, m *model, s *server, stored *kv.KeyValue) {
	position, known := m.names[stored.Key]
	if !known {
		f.fail(ExactlyOnce, s.id, "%v holds %s for key %q after applying index %d, but no committed operation wrote to that key",
			s.id, valueText(stored.Value, uint64(len(stored.Value))), stored.Key, s.applied).setKey(stored.Key)
		return
	}
	key := &m.keys[position]
	got, want := key.hasher.digest(stored.Value), key.val.digest()
	if got == want {
		return
	}

	gotText, wantText := valueText(stored.Value, got.n), valueText([]byte(key.last), want.n)
	if gotText == wantText {
		wantText = "a different value with the same length and ending"
	}
	f.fail(ExactlyOnce, s.id, "%v holds %s for key %q after applying index %d, but executing each operation in the log once gives %s",
		s.id, gotText, stored.Key, s.applied, wantText).setKey(stored.Key)
}

// valueText describes a value by its size and its last bytes.
func valueText(end []byte, size uint64) string {
	const maxShown = 40
	end = end[max(len(end)-maxShown, 0):]
	switch {
	case uint64(len(end)) == size:
		return fmt.Sprintf("%q", end)
	case len(end) == 0:
		return "a value of " + words.Count(size, "byte")
	}
	return fmt.Sprintf("a value of %s that ends in %q", words.Count(size, "byte"), end)
}
