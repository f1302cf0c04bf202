// Package history answers the exam question "Is this history linearizable?" for a history that a person wrote down.
//
// [Read] parses a table or a diagram into a [History]. [History.Check] searches each key for a valid order of its
// operations (search.go) and merges those orders (merger.go). If a key has no valid order, the [Answer] holds a proof:
// a few results that contradict each other (refuter.go), with an explanation (explainer.go). [Generate] creates
// practice questions.
//
// The package shares no search code with the checkers, which find one order in a long run. It supports operations that
// the service lacks, and it lists every possible outcome.
package history

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftarium/netsim/cluster/check"
)

// History is a set of operations with the initial states of their keys.
type History struct {
	// Text is the decoded source text.
	Text string
	Ops  []Op
	// Clients and Keys are listed in order of first use.
	Clients, Keys []string
	// Diagram is true if the source is a diagram, whose times are column numbers.
	Diagram bool
	// Title is the first line if it's skipped as a title, such as "Question 3". Its author may have meant it as a premise.
	Title string
	// Unread lists the text that isn't notation. If there is any, the history gets no answer.
	Unread []UnreadLine

	initial map[string]state
	origin  uint64 // the written time that Time 0 corresponds to
	fine    bool   // times are in billionths

	// generated marks a practice question. Its reader never wrote the times, so answers refer only to operations. Each
	// client's operations are in chronological order.
	generated bool
	onPaper   bool // see ForPaper

	// The parser's assumptions, which become the answer's notes, or its reason to give no verdict.
	readingNotes []string
	alternatives []alternative
}

// Generated reports whether h is a practice question.
func (h *History) Generated() bool { return h.generated }

// HidesTimes reports whether the reader sees only a diagram, whose columns aren't times.
func (h *History) HidesTimes() bool { return h.generated || (h.onPaper && h.Diagram) }

// ForPaper makes later answers suit a reader who sees a figure of h, but not its text. They mention neither lines nor
// columns.
func (h *History) ForPaper() {
	h.onPaper = true
	h.readingNotes = nil
}

// Premises states what an answer assumes: the initial values, and which operations got no reply.
func (h *History) Premises() string {
	const maxListed = 8
	var pending []string
	for i := range h.Ops {
		if o := &h.Ops[i]; o.Pending() {
			pending = append(pending, o.Client+"'s "+o.invocation())
		}
	}
	text := "This assumes that " + h.InitialValues() + ". "
	if pending == nil {
		return text + "Every operation got a reply."
	}
	return text + joinWords(pending, "and", maxListed) + " got no reply, and may take effect at any later time, or never."
}

// InitialValues describes the keys at the start, as in "x starts empty and y starts as 0".
func (h *History) InitialValues() string {
	const maxEmptyKeys = 3 // a test's log may have thousands
	var parts []string
	opsOn := h.opsByKey()
	for _, key := range h.Keys {
		if s := h.initial[key]; s != (state{}) {
			parts = append(parts, valueName(key)+" starts as "+s.text(statesVersion(opsOn[key])))
		} else if len(h.Keys) <= maxEmptyKeys {
			parts = append(parts, valueName(key)+" starts empty")
		}
	}
	if len(parts) == 0 {
		return "every key starts empty"
	}
	if len(parts) < len(h.Keys) {
		parts = append(parts, "every other key starts empty")
	}
	return joinWords(parts, "and", len(parts))
}

// versioned reports whether an operation on the key states a version.
func (h *History) versioned(key string) bool {
	for i := range h.Ops {
		if o := &h.Ops[i]; o.Key == key && o.Version != noVersion {
			return true
		}
	}
	return false
}

// statesVersion reports whether one of ops states a version.
func statesVersion(ops []Op) bool {
	return slices.ContainsFunc(ops, func(o Op) bool { return o.Version != noVersion })
}

// describe formats Ops[i] for a message, as in "c1's Put(x,1)".
func (h *History) describe(i int) string { return h.describeAs(i, (*Op).String) }

// describeAs is like describe, but formats the operation with form. If the result would be ambiguous, it adds the start
// time, or an ordinal if the reader sees no times.
func (h *History) describeAs(i int, form func(*Op) string) string { return h.describer(form)(i) }

// describer returns describeAs for one form. It takes a single pass over the history, however often the result is used.
func (h *History) describer(form func(*Op) string) func(i int) string {
	name := func(i int) string { return h.Ops[i].Client + "'s " + form(&h.Ops[i]) }
	uses := map[string]int{}
	for i := range h.Ops {
		uses[name(i)]++
	}

	return func(i int) string {
		o := &h.Ops[i]
		switch {
		case uses[name(i)] == 1:
			return name(i)
		case h.HidesTimes():
			return o.Client + "'s " + h.ordinal(i) + " " + form(o)
		}
		return name(i) + " from " + h.timeText(o.Start)
	}
}

// describeInFull formats Ops[i] with its times, if the reader knows them.
func (h *History) describeInFull(i int) string {
	o := &h.Ops[i]
	switch {
	case h.HidesTimes():
		return h.describe(i)
	case o.Pending():
		return fmt.Sprintf("%s's %s, from %s, without a reply", o.Client, o, h.timeText(o.Start))
	}
	return fmt.Sprintf("%s's %s, from %s to %s", o.Client, o, h.timeText(o.Start), h.FormatTime(o.End))
}

// ordinal returns "second" if Ops[i] is its client's second operation of that kind. It suits diagrams, which list a
// client's operations in order.
func (h *History) ordinal(i int) string {
	earlier := 0
	for _, o := range h.Ops[:i] {
		if o.Client == h.Ops[i].Client && o.Kind == h.Ops[i].Kind {
			earlier++
		}
	}
	if names := strings.Fields("first second third fourth fifth sixth seventh eighth ninth"); earlier < len(names) {
		return names[earlier]
	}
	return fmt.Sprintf("%dth", earlier+1) // a sheet has at most 20 operations
}

// FormatTime formats t in the source text's unit, as a decimal number or "-" for [Never].
func (h *History) FormatTime(t Time) string {
	if t == Never {
		return t.String()
	}
	scale := h.timeUnit()
	return decimal(h.origin+uint64(t/scale), t%scale*(fineUnit/scale))
}

// timeUnit returns the Time that corresponds to 1 in the history's text.
func (h *History) timeUnit() Time {
	if h.fine {
		return fineUnit
	}
	return unit
}

// timeText returns "time 3", or "column 3" for a diagram.
func (h *History) timeText(t Time) string {
	if h.Diagram {
		return "column " + t.String()
	}
	return "time " + h.FormatTime(t)
}

// opsOn returns copies of a key's operations, sorted by start time and with their index fields set.
func (h *History) opsOn(key string) (ops []Op) {
	for i := range h.Ops {
		if h.Ops[i].Key == key {
			o := h.Ops[i]
			o.index = i
			ops = append(ops, o)
		}
	}
	sortByStart(ops)
	return ops
}

// opsByKey returns the result of opsOn for every key, in one pass.
func (h *History) opsByKey() map[string][]Op {
	byKey := map[string][]Op{}
	for i, o := range h.Ops {
		o.index = i
		byKey[o.Key] = append(byKey[o.Key], o)
	}
	for _, ops := range byKey {
		sortByStart(ops)
	}
	return byKey
}

func sortByStart(ops []Op) {
	// Each instantiation of the generic sort would add kilobytes to the WebAssembly build.
	sort.SliceStable(ops, func(a, b int) bool { return ops[a].Start < ops[b].Start })
}

// noteReading records a parsing assumption that the answer must mention.
func (h *History) noteReading(format string, args ...any) {
	h.readingNotes = append(h.readingNotes, fmt.Sprintf(format, args...))
}

// Check decides whether the history is linearizable, with a bounded amount of work. A "yes" comes with a linearization,
// and a "no" with a few results that contradict each other. The answer is "unknown" if a search reaches its limit, or
// if tied times prevent the keys' orders from being merged. It's also "unknown", and [Answer.Refused], if some text
// is unread, or if another reading of the text has a different answer.
func (h *History) Check() *Answer { return h.checkWithin(fullBudget) }

// checkWithin is Check with the given budget. Each stage starts with the whole budget and divides it among its own
// searches.
func (h *History) checkWithin(limit budget) *Answer {
	if h.Unread != nil {
		return refuseUnread(h)
	}
	a := h.answerWithin(limit)
	if other := findAmbiguity(a, limit); other != nil {
		return refusal(h, other)
	}
	a.addNotes()
	return a
}

// answerWithin returns the answer for the reading that h holds, without notes.
func (h *History) answerWithin(limit budget) *Answer {
	a, key := h.decideKeys(limit)
	switch a.Linearizable {
	case check.Yes:
		return h.linearize(a.Order, limit)
	case check.No:
		return refuter{h, key}.shortestRefutation(limit)
	}
	return refuter{h, key}.refutePartOrGiveUp(limit)
}

// decide returns the same verdict as answerWithin, without its evidence.
func (h *History) decide(limit budget) check.Answer {
	a, key := h.decideKeys(limit)
	switch a.Linearizable {
	case check.No:
		return check.No
	case check.Unknown:
		return refuter{h, key}.refutePartOrGiveUp(limit).Linearizable
	}

	m := merger{history: h, remaining: limit}
	if _, ok := m.merge(a.Order, constraints{}); !ok {
		return check.Unknown
	}
	return check.Yes
}

// decideKeys searches each key separately. A "no" holds for the whole history. A "yes" lists one key's order after
// another, and holds only if they can be merged. For any other answer, key is the key that caused it.
func (h *History) decideKeys(limit budget) (a *Answer, key string) {
	a = &Answer{History: h, Linearizable: check.Yes}
	opsOn := h.opsByKey()
	for position, current := range h.Keys {
		share := limit.shareOfKey(len(h.Keys) - position)
		remaining := share
		s, complete := searchKey(h, current, opsOn[current], firstOrder, &remaining) // subtracts its work
		used := share - max(remaining, 0)
		limit -= used

		switch {
		case !complete:
			a.Linearizable, key = check.Unknown, current
		case !s.found:
			return &Answer{History: h, Linearizable: check.No}, current
		default:
			a.Order = append(a.Order, s.steps()...)
		}
	}
	return a, key
}

// linearize merges the orders of all keys into a "yes". If that fails, the answer is "unknown", because a "no" needs
// a counterexample on one key.
func (h *History) linearize(keyOrders []Step, limit budget) *Answer {
	m := merger{history: h, remaining: limit}
	order, ok := m.merge(keyOrders, constraints{})
	if !ok {
		reason := fmt.Sprintf("Each key's operations are linearizable on their own, but the search found no order for all keys together. "+
			"At %s, several operations end and others start. More precise times would show which came first.",
			h.timeText(m.stuckAt))
		return &Answer{History: h, Linearizable: check.Unknown, Reason: reason}
	}

	a := &Answer{History: h, Linearizable: check.Yes, Order: order}
	opsOn, entangled := h.opsByKey(), keysInCycles(h.Ops)
	for _, key := range h.Keys {
		share := h.shareOfOutcomes(len(opsOn[key]), limit)
		results, final := h.listOutcomes(key, opsOn[key], share)
		if entangled[key] {
			m := merger{history: h, remaining: share}
			for i, list := range results {
				results[i] = m.confirm(list, list.Op, order)
			}
			final = m.confirm(final, finalValue, order)
		}
		a.Results = append(a.Results, results...)
		a.Finals = append(a.Finals, final)
	}
	spreadPoints(a.Order, h.Ops, h.timeUnit()) // last, because confirm needs the earliest points
	return a
}

// shareOfOutcomes returns the budget for listing the outcomes of a key with n operations. The key gets an equal share of
// total, or more if it has more than its share of the operations.
func (h *History) shareOfOutcomes(n int, total budget) budget {
	return max(total/budget(len(h.Keys)), total/budget(len(h.Ops))*budget(n))
}

// listOutcomes returns the possible results and final values of a key's operations, ignoring the other keys.
func (h *History) listOutcomes(key string, ops []Op, remaining budget) (results []Outcomes, final Outcomes) {
	s, complete := searchKey(h, key, ops, allOutcomes, &remaining)
	for i, o := range ops {
		if o.Asked || o.writesUnknown {
			results = append(results, Outcomes{o.index, key, s.results[i], complete})
		}
	}
	return results, Outcomes{Key: key, Values: s.finalValues, Complete: complete}
}
