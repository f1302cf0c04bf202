package spy

import (
	"fmt"

	"raftarium/tests/internal/driver"
)

// Mismatch describes the wrong reaction of one machine to one event.
type Mismatch struct {
	// Mistake is a clause without a period: "a follower committed an entry that may be wrong".
	Mistake string
	// Had is the state before the event, and Got is the event. Both are phrases, such as "the term 7,
	// and no vote" and "a RequestVote of term 6 from S3".
	Had, Got string
	// Expected and Found are phrases too, such as "a refusal" and "a granted vote".
	Expected, Found string
	// Rule gives the rule and its reason in whole sentences.
	Rule string
}

// Fail ends the steps of a test with a [Failure] that reports m.
func Fail(m Mismatch) {
	text := fmt.Sprintf("%s. It had %s, and got %s. Expected %s, but found %s. %s", m.Mistake, m.Had, m.Got, m.Expected, m.Found, m.Rule)
	driver.Must(&Failure{text})
}
