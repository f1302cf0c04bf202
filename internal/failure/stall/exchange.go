package stall

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftarium/internal/sliceutil"
	"raftarium/netsim"
)

// exchange holds one machine's requests to another, and the replies, both in the order sent.
type exchange struct {
	requests, replies []message
	now               netsim.Time
}

// is reports whether m's payload has type T.
func is[T any](m message) bool {
	_, ok := m.Payload.(T)
	return ok
}

func hasArrived(m message) bool { return m.Kind == netsim.Delivery }

func byArrival(x, y message) int { return cmp.Compare(x.ID, y.ID) }

func hasNotArrived(m message) bool { return !hasArrived(m) }

// isMissing reports whether m was lost or has been in flight for at least slowTime.
func (e *exchange) isMissing(m message) bool {
	isLate := hasNotArrived(m) && e.now.Sub(m.Sent) >= slowTime
	return m.Kind == netsim.Lost || isLate
}

func (e *exchange) hasRefusal() bool {
	return len(sliceutil.Filter(e.replies, isGrant)) < len(e.replies)
}

// outcome is a category of reply. Its count goes between verb and detail: "refused" 5 times ` as "busy"`.
type outcome struct{ verb, detail string }

// describe adds to st what happened to the requests and what the replies said.
func (e *exchange) describe(st *statement, outcomeOf func(message) outcome) {
	sent := len(e.requests)
	missing := sliceutil.Filter(e.requests, hasNotArrived)
	outcomes, counts := tally(e.replies, outcomeOf)
	switch {
	case sent == 0:
		st.add("was not asked")
	case len(missing) == 1 && sent == 1:
		st.add("did not get the only request (%s)", whyMissing(missing))
	case len(missing) == sent:
		st.add("got none of %s (%s)", st.count(sent), whyMissing(missing))
	case len(missing) > 0:
		st.add("got %s of %s (%s)", st.count(sent-len(missing)), st.count(sent), whyMissing(missing))
		e.describeReplies(st, outcomeOf)
	case len(outcomes) == 1 && counts[0] == sent:
		st.add("%s %s%s", outcomes[0].verb, st.all(sent), outcomes[0].detail)
	default:
		st.add("got %s", st.all(sent))
		e.describeReplies(st, outcomeOf)
	}
	e.describeNetwork(st)
}

// describeReplies counts the replies by outcome. At least one request must have arrived.
func (e *exchange) describeReplies(st *statement, outcomeOf func(message) outcome) {
	if len(e.replies) == 0 {
		st.extend(", and never replied")
	}
	outcomes, counts := tally(e.replies, outcomeOf)
	for i, o := range outcomes {
		st.add("%s %s%s", o.verb, st.times(counts[i]), o.detail)
	}
}

// describeNetwork adds clauses about missing replies and slow messages.
func (e *exchange) describeNetwork(st *statement) {
	switch missing := sliceutil.Filter(e.replies, e.isMissing); {
	case len(missing) == 0:
	case !slices.ContainsFunc(e.replies, hasArrived):
		st.add("no reply arrived (%s)", whyMissing(missing))
	default:
		st.add("%s did not arrive (%s)", st.plural(len(missing), "reply", "replies"), whyMissing(missing))
	}

	var longest time.Duration
	for _, m := range sliceutil.Filter(slices.Concat(e.requests, e.replies), hasArrived) {
		longest = max(longest, m.At.Sub(m.Sent))
	}
	if longest >= slowTime {
		st.add("the slowest message took %s ms", st.count(int(longest.Milliseconds())))
	}
}

// tally counts messages by class, listing the classes in order of first appearance.
func tally[Class comparable](list []message, classOf func(message) Class) (classes []Class, counts []int) {
	indexes := map[Class]int{}
	for i := range list {
		class := classOf(list[i])
		if _, seen := indexes[class]; !seen {
			indexes[class] = len(classes)
			classes = append(classes, class)
			counts = append(counts, 0)
		}
		counts[indexes[class]]++
	}
	return classes, counts
}

// whyMissing lists the reasons why the messages haven't arrived.
func whyMissing(missing []message) string {
	reasons, _ := tally(missing, func(m message) string {
		switch {
		case m.Kind != netsim.Lost:
			return "still in flight"
		case m.Why == netsim.LostCut:
			return "link cut"
		case m.Why == netsim.LostDown:
			return "receiver down"
		}
		return "lost"
	})
	slices.Sort(reasons)
	return strings.Join(reasons, ", ")
}
