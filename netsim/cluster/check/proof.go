package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
)

// When a history isn't linearizable, users want to see a few operations that show why. A proof consists of a Get and
// the operations that contradict its result in every order. For example: C1's Append of "a" returned before C2's Get
// began, the Get returned "", and no Put could have removed the "a".
//
// It isn't enough to find a subset of operations with no valid order: a correct Get that returned "a" has none either,
// if its write is left out. Each rule here therefore considers all writes to the key.

// proof shows that a history isn't linearizable. In this file, operations are identified by their index in
// KeyHistory.Calls, and nil means that no proof was found.
type proof struct {
	calls  []int // in increasing order
	reason string
	// missed is the earlier write or Get whose value a stale result lacks. It's nil in other kinds of proof.
	missed *historyOp
}

// newProof builds a proof from the given calls, ignoring any noCall.
func newProof(calls []int, format string, args ...any) *proof {
	calls = slices.DeleteFunc(calls, func(i int) bool { return i == noCall })
	slices.Sort(calls)
	return &proof{calls: calls, reason: fmt.Sprintf(format, args...)}
}

// prover finds and describes proofs for one key. It never modifies its fields.
type prover struct {
	calls           []Call
	rejectedResults []rejectedResult
	recovered       map[digest]string // see recoverResults; may be nil
}

// prove looks for a proof that no order explains an operation.
func (pr prover) prove(get int) *proof {
	result, known := pr.wholeResult(get)
	if !known {
		return nil
	}
	if p := pr.proveStale(get, result); p != nil {
		return p
	}
	return pr.proveGarbled(get, result)
}

// proveIfStale is like prove, but takes any call, and looks only for a stale result. Its cost is about len(pr.calls).
func (pr prover) proveIfStale(i int) *proof {
	result, known := pr.wholeResult(i)
	if !known || pr.calls[i].r.pending() {
		return nil
	}
	return pr.proveStale(i, result)
}

// wholeResult returns call i's result, if it's a Get whose full result was kept or recovered.
func (pr prover) wholeResult(i int) (result string, known bool) {
	g := pr.calls[i].r
	result, known = pr.recovered[g.resultDigest]
	if !known {
		result = string(g.tail[:g.tailLen])
	}
	for _, d := range pr.rejectedResults {
		if d.call == g.call {
			result = d.result
		}
	}
	return result, g.kind == kv.Get && uint64(len(result)) == g.resultDigest.n
}

// proofLookback is how many earlier operations proveStale examines.
const proofLookback = 256

// proveStale tries to prove that a Get returned a stale value, by finding a write or another Get that returned before
// it began and whose value is missing from the result. A later Put could have overwritten that value, but then the
// result would start with the Put's value, so only operations that began after the last such Put returned are
// considered. A CompareAndSwap counts as a Put unless it failed.
func (pr prover) proveStale(get int, result string) *proof {
	stale := pr.calls[get].r
	lastPut, lastPutReturn := pr.lastMatchingPut(stale, result)

	earlierGet := noCall // a fallback, since a missing write makes a simpler proof
	for i := get - 1; i >= max(get-proofLookback, 0); i-- {
		r := pr.calls[i].r
		if r.call <= lastPutReturn {
			break
		}
		if r.ret > stale.call {
			continue // it overlaps the Get, which therefore need not see it
		}

		lacksAppend := r.kind == kv.Append && !strings.Contains(result, r.value)
		if lacksAppend || r.overwrites() {
			p := newProof([]int{lastPut, i, get},
				"%s returned before %s began (%s), so the Get must see it. But the Get %s, and no later Put explains this.",
				pr.name(i), pr.name(get), pr.gapText(i, get), stale.result())
			p.missed = r
			return p
		}
		if r.kind == kv.Get && earlierGet == noCall && !beginsWith(result, r.resultDigest) {
			earlierGet = i
		}
	}

	if earlierGet == noCall {
		return nil
	}
	p := newProof([]int{lastPut, earlierGet, get},
		"%s. %s began after that (%s) and %s. No write can turn the first value into the second.",
		pr.outcome(earlierGet), pr.name(get), pr.gapText(earlierGet, get), stale.result())
	p.missed = pr.calls[earlierGet].r
	return p
}

// lastMatchingPut returns the last-returning Put that could have written the start of a Get's result, and its return
// tick. It returns noCall and 0 if there is none.
func (pr prover) lastMatchingPut(get *historyOp, result string) (put int, ret uint64) {
	put = noCall
	for i, c := range pr.calls {
		mayBeSeen := c.r.overwrites() && c.r.call < get.ret
		if mayBeSeen && c.r.ret > ret && strings.HasPrefix(result, c.r.value) {
			put, ret = i, c.r.ret
		}
	}
	return put, ret
}

// beginsWith is like strings.HasPrefix, but takes the prefix's digest.
func beginsWith(text string, prefix digest) bool {
	return prefix.n <= uint64(len(text)) && valueOf(text[:prefix.n]).digest() == prefix
}

// proveGarbled tries to prove that no combination of writes yields a Get's result, by splitting the result into written
// values. Given Appends of "a" and then "b", it refutes "ac" (nobody wrote "c"), "aab" (a write appears twice) and "ba"
// (wrong order). It gives up if a segment could come from several writes.
func (pr prover) proveGarbled(get int, result string) *proof {
	writes := indexWrites(pr.calls, pr.calls[get].r.ret)
	used := map[int]bool{}
	latest := noCall // the used write that began last

	for rest := result; rest != ""; {
		candidates := writes.atStartOf(rest)
		if len(candidates) == 0 {
			return newProof([]int{get}, "%s. The writes that began before it returned cannot produce this value.", pr.outcome(get))
		}
		if len(candidates) > 1 {
			return nil
		}

		i := candidates[0]
		write := &pr.calls[i]
		if used[i] {
			return newProof([]int{i, get}, "%s. That value contains %s twice, but a write must take effect only once.", pr.outcome(get), pr.name(i))
		}
		if latest != noCall && write.Precedes(&pr.calls[latest]) {
			return newProof([]int{i, latest, get}, "%s returned before %s began (%s). But the result of %s shows them in the opposite order.",
				pr.name(i), pr.name(latest), pr.gapText(i, latest), pr.name(get))
		}

		used[i] = true
		if latest == noCall || write.r.call > pr.calls[latest].r.call {
			latest = i
		}
		rest = rest[len(write.r.value):]
	}
	return nil
}

// proofOf turns a finished reduction into a proof.
func (pr prover) proofOf(red *reduction) *proof {
	if red.kept == nil { // even the full set of candidates couldn't be refuted
		return pr.describeNeighbors(red.last)
	}
	what := words.ByCount(len(red.kept), "this", "this together with the other marked operations")
	last := slices.MaxFunc(red.kept, func(a, b int) int { return cmp.Compare(pr.calls[a].r.ret, pr.calls[b].r.ret) })
	return newProof(red.kept, "%s. No order explains %s, even if each unmarked write may take effect late or never.", pr.outcome(last), what)
}

// describeNeighbors is the fallback when there is no small proof. It marks the first operation that no order explains,
// and the nearest ones that began before it returned.
func (pr prover) describeNeighbors(failed int) *proof {
	const maxNeighbors = 6
	end := pr.calls[failed].r.ret
	var neighbors []int
	for i, c := range slices.Backward(pr.calls) {
		isUnfinishedGet := c.r.kind == kv.Get && c.r.ret >= end
		isNeighbor := i != failed && c.r.call < end && !isUnfinishedGet
		if isNeighbor && len(neighbors) < maxNeighbors {
			neighbors = append(neighbors, i)
		}
	}
	return newProof(append(neighbors, failed),
		"%s. No order of the operations up to that point explains this. The nearest operations are marked.", pr.outcome(failed))
}

// name describes an operation: `C1's Append of "a"`.
func (pr prover) name(i int) string {
	r := pr.calls[i].r
	value := words.TailBytes(r.value, tailSize)
	switch r.kind {
	case kv.CompareAndSwap:
		return fmt.Sprintf("C%d's compare-and-swap from %q to %q", r.client, words.TailBytes(r.old, tailSize), value)
	case kv.Put:
		return fmt.Sprintf("C%d's Put of %q", r.client, value)
	case kv.Append:
		return fmt.Sprintf("C%d's Append of %q", r.client, value)
	}
	return fmt.Sprintf("C%d's Get", r.client)
}

// outcome describes an operation and its result: `C2's Get returned "a"`.
func (pr prover) outcome(i int) string { return pr.name(i) + " " + pr.calls[i].r.result() }

// gapText formats the times at which first returned and second was invoked.
func (pr prover) gapText(first, second int) string {
	a, b := pr.calls[first].r.retAt.Duration().Milliseconds(), pr.calls[second].r.callAt.Duration().Milliseconds()
	if a == b {
		return fmt.Sprintf("both at %d.%03d s", a/1000, a%1000)
	}
	return fmt.Sprintf("at %d.%03d s and %d.%03d s", a/1000, a%1000, b/1000, b%1000)
}

// writeIndex finds writes by their values.
type writeIndex struct {
	byValue map[string][]int
	lengths []int // the distinct value lengths
}

// indexWrites indexes the writes with non-empty values that began before the given tick.
func indexWrites(calls []Call, before uint64) writeIndex {
	index := writeIndex{byValue: map[string][]int{}}
	for i, c := range calls {
		value := c.r.value
		if !c.Writes() || c.r.call >= before || value == "" {
			continue
		}
		index.byValue[value] = append(index.byValue[value], i)
		if !slices.Contains(index.lengths, len(value)) {
			index.lengths = append(index.lengths, len(value))
		}
	}
	return index
}

// atStartOf returns the writes whose value is a prefix of text.
func (index writeIndex) atStartOf(text string) (writes []int) {
	for _, n := range index.lengths {
		if n <= len(text) {
			writes = append(writes, index.byValue[text[:n]]...)
		}
	}
	return writes
}
