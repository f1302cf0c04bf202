package stall

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftarium/netsim"
)

// exchange has the requests of one machine to another, and the replies, each in the order of sending.
type exchange struct {
	requests, replies []message
	now               netsim.Time
}

func filter(list []message, wanted func(*message) bool) (some []message) {
	for i := range list {
		if wanted(&list[i]) {
			some = append(some, list[i])
		}
	}
	return some
}

// is reports whether the payload of a message has a type.
func is[T any](m *message) bool {
	_, ok := m.Payload.(T)
	return ok
}

func hasArrived(m *message) bool { return m.Kind == netsim.Delivery }

func byArrival(x, y message) int { return cmp.Compare(x.ID, y.ID) }

func hasNotArrived(m *message) bool { return !hasArrived(m) }

// isMissing reports whether a message is lost, or has been on its way for long.
func (e *exchange) isMissing(m *message) bool {
	isLate := hasNotArrived(m) && e.now.Sub(m.Sent) >= slowTime
	return m.Kind == netsim.Lost || isLate
}

func (e *exchange) hasRefusal() bool { return len(filter(e.replies, isGrant)) < len(e.replies) }

// outcome is a kind of reply. Its count stands between the verb and the detail: "refused" 5 times ` as "busy"`.
type outcome struct{ verb, detail string }

// describe adds the fate of the requests and the outcomes of the replies to a statement.
func (e *exchange) describe(st *statement, outcomeOf func(*message) outcome) {
	sent := len(e.requests)
	missing := filter(e.requests, hasNotArrived)
	outcomes, counts := tally(e.replies, outcomeOf)
	switch {
	case sent == 0:
		st.add("was not asked")
	case len(missing) == 1 && sent == 1:
		st.add("did not get the only request (%s)", fates(missing))
	case len(missing) == sent:
		st.add("got none of %s (%s)", st.count(sent), fates(missing))
	case len(missing) > 0:
		st.add("got %s of %s (%s)", st.count(sent-len(missing)), st.count(sent), fates(missing))
		e.describeReplies(st, outcomeOf)
	case len(outcomes) == 1 && counts[0] == sent:
		st.add("%s %s%s", outcomes[0].verb, st.all(sent), outcomes[0].detail)
	default:
		st.add("got %s", st.all(sent))
		e.describeReplies(st, outcomeOf)
	}
	e.describeNetwork(st)
}

// describeReplies counts the replies by their outcomes. At least one request must have arrived.
func (e *exchange) describeReplies(st *statement, outcomeOf func(*message) outcome) {
	if len(e.replies) == 0 {
		st.extend(", and never replied")
	}
	outcomes, counts := tally(e.replies, outcomeOf)
	for i, o := range outcomes {
		st.add("%s %s%s", o.verb, st.times(counts[i]), o.detail)
	}
}

// describeNetwork adds missing replies and slow messages.
func (e *exchange) describeNetwork(st *statement) {
	switch missing := filter(e.replies, e.isMissing); {
	case len(missing) == 0:
	case !slices.ContainsFunc(e.replies, func(m message) bool { return hasArrived(&m) }):
		st.add("no reply arrived (%s)", fates(missing))
	default:
		st.add("%s did not arrive (%s)", st.plural(len(missing), "reply", "replies"), fates(missing))
	}

	var longest time.Duration
	for _, m := range filter(slices.Concat(e.requests, e.replies), hasArrived) {
		longest = max(longest, m.At.Sub(m.Sent))
	}
	if longest >= slowTime {
		st.add("the slowest message took %s ms", st.count(int(longest.Milliseconds())))
	}
}

// tally counts the messages of each class, in the order of their first appearance.
func tally[Class comparable](list []message, classOf func(*message) Class) (classes []Class, counts []int) {
	positions := map[Class]int{}
	for i := range list {
		class := classOf(&list[i])
		if _, seen := positions[class]; !seen {
			positions[class] = len(classes)
			classes = append(classes, class)
			counts = append(counts, 0)
		}
		counts[positions[class]]++
	}
	return classes, counts
}

// fates says why some messages have not arrived.
func fates(missing []message) string {
	reasons, _ := tally(missing, func(m *message) string {
		switch {
		case m.Kind != netsim.Lost:
			return "still on the way"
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
