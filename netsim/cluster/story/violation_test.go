package story

import (
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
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
		got := c.cause.line()
		expect.Equal(t, fmt.Sprintf("%+v: time", c.cause), got.At, second)
		expect.Equal(t, fmt.Sprintf("%+v: detail", c.cause), got.Detail, c.want)
	}
}
