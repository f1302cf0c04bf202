package story

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
)

func TestARepeatedCauseHasTheTimesOfItsFirstAndLastEvent(t *testing.T) {
	const second = netsim.Time(time.Second)
	records := []netsim.Record{{At: 1 * second}, {At: 2 * second}, {At: 3 * second}}
	for _, c := range []struct {
		name  string
		cause Cause
		want  string
	}{
		{"one event at 1s", Cause{Records: records[:1]}, ""},
		{"events at 1s, 2s and 3s", Cause{Records: records}, "The last of these is at 3.000 s."},
		{
			"events at 1s and 2s without pre-vote",
			Cause{Records: records[:2], Without: []string{"pre-vote"}},
			"The last of these is at 2.000 s. With pre-vote on, this event would have had a different result.",
		},
	} {
		got := c.cause.line()
		expect.Equal(t, c.name+": the story line's time", got.At, second)
		expect.Equal(t, c.name+": the story line's detail", got.Detail, c.want)
	}
}
