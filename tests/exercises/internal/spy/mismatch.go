package spy

import (
	"cmp"
	"fmt"

	"raftarium/internal/conformance/promise"
	"raftarium/tests/internal/driver"
)

// Mismatch describes a machine's incorrect response to an event.
type Mismatch struct {
	// Mistake is a clause without a period: "a follower committed an entry that may be wrong".
	Mistake string
	// Had is the state before the event, and Got is the event. Both are phrases, such as "the term 7,
	// and no vote" and "a RequestVote of term 6 from S3". Had may be "".
	Had, Got string
	// Expected and Found are also phrases, such as "a refusal" and "a granted vote". Found need only name what was
	// wrong, because the report lists everything the machine did (see [Journal]). Result.Reason lacks that list.
	Expected, Found string
	// Rule states the rule and its reason in full sentences, without guessing what the code is missing.
	Rule string
	// Exercise and Step locate the step that teaches the rule. Both are 0 if that is the test's own step.
	Exercise, Step int
}

// Fail aborts the test with a [Failure] that reports m.
func Fail(m Mismatch) {
	events := "It got " + m.Got
	if m.Had != "" {
		events = fmt.Sprintf("It had %s. It got %s", m.Had, m.Got)
	}
	text := fmt.Sprintf("%s. %s. Expected %s, but found %s. %s", m.Mistake, events, m.Expected, m.Found, m.Rule)
	driver.Must(&Failure{text: text, mismatch: &m})
}

// failOnPanic aborts the test after a machine panics. Call it from the function that recovers. m.Rule is optional.
func failOnPanic(m Mismatch, cause any) {
	f := promise.Panic(cause)
	m.Mistake = f.Mistake
	m.Expected = f.Expected
	m.Found = f.Found
	m.Rule = cmp.Or(m.Rule, f.Rule)
	Fail(m)
}

// Mismatch returns the value passed to [Fail], or nil if the failure came from Fatalf.
func (f *Failure) Mismatch() *Mismatch { return f.mismatch }

// Reaction describes a server's reply, for [Mismatch.Expected] and [Mismatch.Found].
func Reaction(success bool) string {
	if success {
		return "a reply with Success"
	}
	return "a refusal"
}
