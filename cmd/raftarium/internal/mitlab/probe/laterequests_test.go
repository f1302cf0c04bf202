package probe

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

func TestALateRequestArrivesUnlessItsPutWasRefused(t *testing.T) {
	for name, c := range map[string]struct {
		method     tape.Method
		status     tape.Status
		deliveries int
	}{
		"a pending Put":          {tape.PutIf, tape.Uninterpreted, 1},
		"a Put with OK":          {tape.PutIf, tape.OK, 1},
		"a Put with ErrMaybe":    {tape.PutIf, tape.Maybe, 1},
		"a Put with ErrVersion":  {tape.PutIf, tape.WrongVersion, 0},
		"a Put with ErrNoKey":    {tape.PutIf, tape.NoKey, 0},
		"a Get with ErrNoKey":    {tape.Get, tape.NoKey, 1},
		"an Append that is done": {tape.Append, tape.OK, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Cleanup(func() { scheduler.timers = nil })
			op := &operation{call: tape.Operation{Method: c.method}, status: c.status}
			list := lateRequests{{call: &call{attempt: &attempt{op: op}}}}

			list.follow(&call{ClientEnd: &ClientEnd{net: new(Network)}})

			expect.Len(t, "scheduled deliveries", scheduler.timers, c.deliveries)
			expect.Len(t, "requests left in the network", list, 0)
		})
	}
}
