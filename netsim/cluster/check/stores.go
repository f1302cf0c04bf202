package check

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
)

// A server might claim to have skipped a duplicate but execute it anyway, so its store is also compared with the model.
// A key with an empty value counts as absent.

// keysOmitted ends a violation's text if no server has listed a key, so that the store itself may be correct.
const keysOmitted = "the server's Inspect lists nothing in Keys, and the checkers see the store only through that field"

// checkStore implements [Judge.Store].
func checkStore(f *findings, svc *service, committed *committedLog, s *server, st *kv.ServerStatus) {
	m := &svc.model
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
			checkValue(f, svc, committed, s, stored)
		}
	}
	if missingKeys > 0 && f.inputs.omits(inputKeys) {
		f.fail(ExactlyOnce, s.id, "%v has applied index %d, but %s", s.id, st.Applied, keysOmitted)
	} else if missingKeys > 0 {
		f.fail(ExactlyOnce, s.id, "%v's store lacks %s that committed operations wrote, although it has applied index %d",
			s.id, words.Count(missingKeys, "key"), st.Applied).setMissing(true)
	}
}

// checkValue compares one of a server's keys with the model.
func checkValue(f *findings, svc *service, committed *committedLog, s *server, stored *kv.KeyValue) {
	m := &svc.model
	position, known := m.names[stored.Key]
	if !known {
		f.fail(ExactlyOnce, s.id, "%v holds %s for key %q after applying index %d, but no committed operation wrote to that key",
			s.id, valueText(string(stored.Value), uint64(len(stored.Value))), stored.Key, s.applied).setKey(stored.Key)
		return
	}
	key := &m.keys[position]
	got, want := key.hasher.digest(stored.Value), key.val.digest()
	if got == want {
		return
	}

	// The model knows only how the value ends. Rebuilding the rest from the history is slow.
	value, wantedEnd := string(stored.Value), key.last
	var repeated, missing bool
	if f.hasRoomFor(ExactlyOnce) {
		if parts, ok := svc.partsOfValue(position); ok {
			wantedEnd = strings.Join(parts, "")
			repeated, missing = firstWrongPart(value, parts)
		}
	}
	// A server that applied other entries may have executed a different write with the same value. And a repeated Put
	// erases later writes, which did take effect.
	repeated = repeated && !committed.diverged
	missing = missing && !slices.ContainsFunc(f.violations, func(v Violation) bool { return v.Repeated })

	wantText := valueText(wantedEnd, want.n)
	if got.n == want.n && strings.HasSuffix(value, shownEnd(wantedEnd)) {
		wantText = "a different value with the same length and ending"
	}
	v := f.fail(ExactlyOnce, s.id, "%v holds %s for key %q after applying index %d, but executing each operation in the log once gives %s",
		s.id, valueText(value, got.n), stored.Key, s.applied, wantText)
	v.setRepeated(repeated).setMissing(missing).setKey(stored.Key)
}

// firstWrongPart says how value first departs from the concatenation of parts. With the parts A, B and C, "ABAC"
// repeats a part, "AC" misses one, and "ACB" does neither.
func firstWrongPart(value string, parts []string) (repeated, missing bool) {
	rest, matched := value, 0
	for matched < len(parts) && strings.HasPrefix(rest, parts[matched]) {
		rest = rest[len(parts[matched]):]
		matched++
	}

	isTooLong := len(value) > len(strings.Join(parts, ""))
	comesNext := func(part string) bool { return part != "" && strings.HasPrefix(rest, part) }
	repeated = isTooLong && slices.ContainsFunc(parts[:matched], comesNext)
	missing = matched < len(parts) && !strings.Contains(rest, parts[matched])
	return repeated, missing
}

// shownEnd returns as much of a value's end as a message shows.
func shownEnd(value string) string {
	const maxShown = 40
	return value[max(len(value)-maxShown, 0):]
}

// valueText describes a value by its size and its last bytes.
func valueText(end string, size uint64) string {
	end = shownEnd(end)
	switch {
	case uint64(len(end)) == size:
		return fmt.Sprintf("%q", end)
	case len(end) == 0:
		return "a value of " + words.Count(size, "byte")
	}
	return fmt.Sprintf("a value of %s that ends in %q", words.Count(size, "byte"), end)
}
