package check

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"raftarium/kv"
)

// Five concurrent Appends have 120 orders, each with a different value, and three such bursts have 1.7 million. But
// hardly any of these values matter, because operations only ever compare the value with two kinds of text: a Get's
// result, and a CompareAndSwap's expected value.
//
// A value is observed if one of these texts begins with it. If the only Get returns "abc", then "", "a", "ab" and "abc"
// are observed, and "b" isn't. All unobserved values behave alike:
//
//   - They equal none of the texts, so no Get can return them, and every comparison fails.
//   - An Append leaves them unobserved.
//   - A Put's outcome doesn't depend on them.
//
// So any sequence of operations that is valid after one unobserved value is valid after all of them, and a search loses
// nothing by treating them as a single value. This needs every text. An extra text is harmless, because it only keeps
// more values apart.

// observedValues holds the texts in sorted order. It's nil if some are unknown, and every value then counts as
// observed.
type observedValues []string

// textRange holds the texts that begin with a value. They are adjacent in observedValues.
type textRange struct{ from, to int32 }

// newObservedValues returns the values that calls observe. results must include each completed Get's result.
func newObservedValues(calls []Call, results []string) observedValues {
	texts := append(observedValues{""}, results...)
	for _, c := range calls {
		if c.r.kind == kv.CompareAndSwap {
			texts = append(texts, c.r.old)
		}
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// all returns the range of the empty value.
func (o observedValues) all() textRange { return textRange{0, int32(len(o))} }

// narrow returns a value's range after suffix is appended. r and length are its range and length before.
func (o observedValues) narrow(r textRange, length uint64, suffix string) textRange {
	texts := o[r.from:r.to]
	first := sort.Search(len(texts), func(i int) bool { return texts[i][length:] >= suffix })
	texts = texts[first:]
	count := sort.Search(len(texts), func(i int) bool { return !strings.HasPrefix(texts[i][length:], suffix) })

	from := r.from + int32(first)
	return textRange{from, from + int32(count)}
}

// isUnobserved reports whether a value with the range r is unobserved.
func (o observedValues) isUnobserved(r textRange) bool { return o != nil && r.from == r.to }

// observedBy returns the values that the prover's calls observe, or nil if it doesn't know every result.
func observedBy(pr prover) observedValues {
	var results []string
	for i, c := range pr.calls {
		if c.r.kind != kv.Get || c.r.pending() {
			continue
		}
		result, known := pr.wholeResult(i)
		if !known {
			return nil
		}
		results = append(results, result)
	}
	return newObservedValues(pr.calls, results)
}

// recoverResults replays the applied writes in log order, and returns the values that match a Get's result.
//
// A history keeps only the hash of most long results, but nearly all of them, even stale ones, are values that the key
// once held. The log merely suggests texts, and the hash confirms them, so a wrong log does no harm.
func recoverResults(calls []Call) map[digest]string {
	var writes []*historyOp
	isResult := map[digest]bool{}
	for _, c := range calls {
		if c.r.kind == kv.Get {
			isResult[c.r.resultDigest] = true
		} else if c.r.applied() {
			writes = append(writes, c.r)
		}
	}
	slices.SortFunc(writes, func(a, b *historyOp) int { return cmp.Compare(a.appliedTick, b.appliedTick) })

	results := map[digest]string{}
	var value strings.Builder
	var hash valueHash
	for _, r := range writes {
		if r.overwrites() {
			value.Reset()
			hash = valueHash{}
		}
		value.WriteString(r.value)
		hash.writeString(r.value)
		if isResult[hash.digest()] {
			results[hash.digest()] = value.String()
		}
	}
	return results
}
