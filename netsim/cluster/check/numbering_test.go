package check

import (
	"testing"

	"raftarium/netsim"
)

func TestFind(t *testing.T) {
	list := []Violation{
		{Property: Linearizability, Event: 233},
		{Property: Progress, Event: 281},
		{Property: ExactlyOnce, Event: 282},
		{Property: ExactlyOnce, Event: 282},
		{Property: Progress, Event: 300},
	}
	for _, c := range []struct {
		name   string
		number int
		event  netsim.EventID
		want   int
	}{
		{"a number alone", 3, 0, 2},
		{"a number past the end", 6, 0, -1},
		{"the event's first", 3, 282, 2},
		{"the event's second", 4, 282, 3},
		{"the number of another event", 1, 282, 2},
		{"an event with a number past the end", 9, 233, 0},
		{"an event without a violation", 1, 250, -1},
		{"a stall by its own event", 1, 300, 4},
		{"a stall by the event that reveals it", 1, 301, 4},
		{"a stall by its number, in an event with other violations", 2, 282, 1},
	} {
		if got := FindViolation(list, c.number, c.event); got != c.want {
			t.Errorf("%s: FindViolation(list, %d, %d) = %d, want %d", c.name, c.number, c.event, got, c.want)
		}
	}
}
