package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/kv"
)

// If a history is not linearizable, a reader wants to see a few operations that show why. Such a proof
// is a Get and the operations that contradict its result in every order. Example: C1's Append of "a"
// returned before C2's Get began, the Get returned "", and there is no Put that could have removed the
// "a".
//
// It is not enough to find a few operations that have no valid order among themselves. A correct Get
// that returned "a" has none either, if its write is left out. So each rule in this file considers all
// writes of the key.

// proof shows that a history is not linearizable. In this file, an int that stands for an operation is its index in
// KeyHistory.Calls, and a nil proof means that a rule has found none.
type proof struct {
	calls  []int // in increasing order
	reason string
}

// newProof returns a proof of the given calls, without noCall.
func newProof(calls []int, format string, args ...any) *proof {
	calls = slices.DeleteFunc(calls, func(i int) bool { return i == noCall })
	slices.Sort(calls)
	return &proof{calls: calls, reason: fmt.Sprintf(format, args...)}
}

// prover finds and words the proofs for one key. It only reads its fields.
type prover struct {
	calls           []Call
	rejectedResults []rejectedResult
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

// wholeResult returns the result of an operation, if it is a Get and the judge has kept all of it.
func (pr prover) wholeResult(i int) (result string, known bool) {
	g := pr.calls[i].r
	result = string(g.tail[:g.tailLen])
	for _, d := range pr.rejectedResults {
		if d.call == g.call {
			result = d.result
		}
	}
	return result, g.kind == kv.Get && uint64(len(result)) == g.resultDigest.n
}

// proofReach is the number of operations before a Get that are compared with its result.
const proofReach = 256

// proveStale looks for a proof that a Get has returned an old value. It finds a write or another Get
// that returned before this Get began, and whose value is missing in the result. A later Put could have
// replaced that value, but the result would then begin with the value of the Put. So proveStale
// considers only the operations that began after the last such Put had returned. A CompareAndSwap
// counts as a Put, unless it has failed.
func (pr prover) proveStale(get int, result string) *proof {
	stale := pr.calls[get].r
	lastPut, lastPutReturn := pr.lastPutBehind(stale, result)

	earlierGet := noCall // it serves only if no write is missing, which is the simpler proof
	for i := get - 1; i >= max(get-proofReach, 0); i-- {
		r := pr.calls[i].r
		if r.call <= lastPutReturn {
			break
		}
		if r.ret > stale.call {
			continue // it overlaps the Get, which therefore need not see it
		}

		lacksAppend := r.kind == kv.Append && !strings.Contains(result, r.value)
		if lacksAppend || r.replaces() {
			return newProof([]int{lastPut, i, get},
				"%s returned before %s began (%s), so the Get must see it. But the Get %s, and no later Put explains this.",
				pr.name(i), pr.name(get), pr.gapText(i, get), stale.result())
		}
		if r.kind == kv.Get && earlierGet == noCall && !beginsWith(result, r.resultDigest) {
			earlierGet = i
		}
	}

	if earlierGet == noCall {
		return nil
	}
	return newProof([]int{lastPut, earlierGet, get},
		"%s. %s began after that (%s) and %s. No write can lead from the first value to the second.",
		pr.outcome(earlierGet), pr.name(get), pr.gapText(earlierGet, get), stale.result())
}

// lastPutBehind returns the Put that returns last among those that may have written the beginning of a Get's result,
// and the tick of that return. Without such a Put, it returns noCall and 0.
func (pr prover) lastPutBehind(get *historyOp, result string) (put int, ret uint64) {
	put = noCall
	for i, c := range pr.calls {
		mayBeSeen := c.r.replaces() && c.r.call < get.ret
		if mayBeSeen && c.r.ret > ret && strings.HasPrefix(result, c.r.value) {
			put, ret = i, c.r.ret
		}
	}
	return put, ret
}

// beginsWith reports whether a text begins with the value that has a digest.
func beginsWith(text string, prefix digest) bool {
	return prefix.n <= uint64(len(text)) && valueOf(text[:prefix.n]).digest() == prefix
}

// proveGarbled looks for a proof that the writes cannot produce the result of a Get. It splits the
// result into the values of the writes. With Appends of "a" and then "b", it refutes "ac" for a part
// that nobody wrote, "aab" for a write that appears twice, and "ba" for the order. It gives up if a
// part could come from several writes.
func (pr prover) proveGarbled(get int, result string) *proof {
	writes := indexWrites(pr.calls, pr.calls[get].r.ret)
	used := map[int]bool{}
	latest := noCall // the used write that began last

	for rest := result; rest != ""; {
		candidates := writes.atStartOf(rest)
		if len(candidates) == 0 {
			return newProof([]int{get}, "%s. The writes that began before its return cannot make this value.", pr.outcome(get))
		}
		if len(candidates) > 1 {
			return nil
		}

		i := candidates[0]
		write := &pr.calls[i]
		if used[i] {
			return newProof([]int{i, get}, "%s. This contains %s twice, but an operation takes effect once.", pr.outcome(get), pr.name(i))
		}
		if latest != noCall && write.Precedes(&pr.calls[latest]) {
			return newProof([]int{i, latest, get}, "%s returned before %s began (%s). But the result of %s has them in the opposite order.",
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

// proofOf returns the result of a reduction that is done.
func (pr prover) proofOf(red *reduction) *proof {
	if red.kept == nil { // even all candidates together may have an order
		return pr.describeNeighbors(red.last)
	}
	what := "this together with the other marked operations"
	if len(red.kept) == 1 {
		what = "this"
	}
	last := slices.MaxFunc(red.kept, func(a, b int) int { return cmp.Compare(pr.calls[a].r.ret, pr.calls[b].r.ret) })
	return newProof(red.kept, "%s. No order explains %s, even if each unmarked write may take effect late or never.", pr.outcome(last), what)
}

// describeNeighbors describes a failed search without a small proof: the first operation that no order
// explains, and the nearest ones before its return.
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
		"%s. The search tried every order of the operations up to there, and none explains this. The nearest ones are marked.", pr.outcome(failed))
}

// name returns words for an operation: `C1's Append of "a"`.
func (pr prover) name(i int) string {
	r := pr.calls[i].r
	value := abridged(r.value)
	switch r.kind {
	case kv.CompareAndSwap:
		return fmt.Sprintf("C%d's compare-and-swap from %q to %q", r.client, abridged(r.old), value)
	case kv.Put:
		return fmt.Sprintf("C%d's Put of %q", r.client, value)
	case kv.Append:
		return fmt.Sprintf("C%d's Append of %q", r.client, value)
	}
	return fmt.Sprintf("C%d's Get", r.client)
}

// outcome returns words for an operation and its result: `C2's Get returned "a"`.
func (pr prover) outcome(i int) string { return pr.name(i) + " " + pr.calls[i].r.result() }

// gapText returns the times of one operation's return and of another's invocation.
func (pr prover) gapText(first, second int) string {
	a, b := pr.calls[first].r.retAt.Duration().Milliseconds(), pr.calls[second].r.callAt.Duration().Milliseconds()
	if a == b {
		return fmt.Sprintf("both at %d.%03d s", a/1000, a%1000)
	}
	return fmt.Sprintf("at %d.%03d s and %d.%03d s", a/1000, a%1000, b/1000, b%1000)
}

// abridged returns a short value, or the end of a long one.
func abridged(value string) string {
	if short := tailOf(value); short != value {
		return "…" + strings.ToValidUTF8(short, "")
	}
	return value
}

// writeIndex finds writes by their values.
type writeIndex struct {
	byValue map[string][]int
	lengths []int // of these values, each once
}

// indexWrites returns an index of the writes that began before a tick, and whose value is not empty.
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

// atStartOf returns the writes with whose value a text begins.
func (index writeIndex) atStartOf(text string) (writes []int) {
	for _, n := range index.lengths {
		if n <= len(text) {
			writes = append(writes, index.byValue[text[:n]]...)
		}
	}
	return writes
}
