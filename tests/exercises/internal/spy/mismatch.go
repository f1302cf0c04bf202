package spy

import (
	"cmp"
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// Mismatch describes the wrong reaction of one machine to one event.
type Mismatch struct {
	// Mistake is a clause without a period: "a follower committed an entry that may be wrong".
	Mistake string
	// Had is the state before the event, and Got is the event. Both are phrases, such as "the term 7,
	// and no vote" and "a RequestVote of term 6 from S3". Had may be "".
	Had, Got string
	// Expected and Found are phrases too, such as "a refusal" and "a granted vote". The report adds all that
	// the machine did (see [Journal]), so Found only names the wrong part. Result.Reason has Found alone.
	Expected, Found string
	// Rule gives the rule and its reason in whole sentences. It does not guess which part the code lacks.
	Rule string
	// Exercise and Step locate the step that teaches the rule. Both are 0 if that is the step of the test.
	Exercise, Step int
}

// Fail ends the steps of a test with a [Failure] that reports m.
func Fail(m Mismatch) {
	events := "It got " + m.Got
	if m.Had != "" {
		events = fmt.Sprintf("It had %s, and got %s", m.Had, m.Got)
	}
	text := fmt.Sprintf("%s. %s. Expected %s, but found %s. %s", m.Mistake, events, m.Expected, m.Found, m.Rule)
	driver.Must(&Failure{text: text, mismatch: &m})
}

// failAtPanic ends the steps of a test after a machine has panicked. Call it from the function that recovers.
// m has the situation, and may have a rule.
func failAtPanic(m Mismatch, cause any) {
	m.Mistake = "a server panicked"
	m.Expected = "a step that returns"
	m.Found = fmt.Sprintf("panic: %v (%s)", cause, cluster.PanicPlaces())
	m.Rule = cmp.Or(m.Rule, "A server must handle this event too, because it can occur in a correct cluster.")
	Fail(m)
}

// Perform runs one step of a node that has no [Probe], and labels its prints. If the step panics, it ends the steps
// of the test with a report about the situation.
func Perform(id raft.ID, step func(), situation func() Mismatch) {
	defer func() {
		if cause := recover(); cause != nil {
			failAtPanic(situation(), cause)
		}
	}()
	defer announce(id, true)()
	step()
}

// Mismatch returns the argument of the [Fail] that has caused the failure, or nil.
func (f *Failure) Mismatch() *Mismatch { return f.mismatch }

// Reaction describes the reply of a server to a request, for [Mismatch.Expected] and [Mismatch.Found].
func Reaction(success bool) string {
	if success {
		return "a reply with Success"
	}
	return "a refusal"
}
