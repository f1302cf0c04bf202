package story

import (
	"testing"
	"time"

	"raftarium/netsim"
)

func TestARepeatedCauseHasTheTimesOfItsFirstAndLastEvent(t *testing.T) {
	const second = netsim.Time(time.Second)
	records := []netsim.Record{{At: 1 * second}, {At: 2 * second}, {At: 3 * second}}
	for _, c := range []struct {
		cause Cause
		want  string
	}{
		{Cause{Records: records[:1]}, ""},
		{Cause{Records: records}, "The last of these is at 3.000 s."},
		{
			Cause{Records: records[:2], Without: []string{"pre-vote"}},
			"The last of these is at 2.000 s. With pre-vote on, this event would have had a different result.",
		},
	} {
		if got := c.cause.line(); got.At != second || got.Detail != c.want {
			t.Errorf("got the time %v and the detail %q, want %v and %q", got.At, got.Detail, second, c.want)
		}
	}
}
