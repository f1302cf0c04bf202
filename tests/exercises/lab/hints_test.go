package lab_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// odd is a correct node with changed effects or a changed Inspect.
type odd struct {
	raft.Machine
	step    func(ev raft.Event, out *raft.Effects)
	inspect func(*raft.Status)
}

func (o *odd) Step(ev raft.Event, out *raft.Effects) {
	o.Machine.Step(ev, out)
	o.step(ev, out)
}

func (o *odd) Clone() raft.Machine { return &odd{o.Machine.Clone(), o.step, o.inspect} }

func (o *odd) Inspect(st *raft.Status) {
	o.Machine.Inspect(st)
	if o.inspect != nil {
		o.inspect(st)
	}
}

// If there is no leader in time, the message describes the state of the servers.
func TestAFailedWaitForALeaderExplainsTheCause(t *testing.T) {
	for name, c := range map[string]struct {
		step    func(ev raft.Event, out *raft.Effects)
		inspect func(*raft.Status)
		want    []string
	}{
		"identical election timeouts": {step: func(_ raft.Event, out *raft.Effects) {
			for i := range out.Timers {
				if tm := &out.Timers[i]; tm.Key == raft.TimerElection && !tm.Cancel {
					tm.Min, tm.Max = 150*time.Millisecond, 150*time.Millisecond
				}
			}
		}, want: []string{"that still isn't the case: s1 is a candidate in term ", "All the election timers have the same duration, 150ms,"}},
		"a timeout has no effects": {step: func(ev raft.Event, out *raft.Effects) {
			if _, ok := ev.(*raft.TimerFired); ok {
				*out = raft.Effects{}
			}
		}, inspect: func(st *raft.Status) { st.LastSave = 0 }, want: []string{"s1, a candidate in term 1, has no running election timer, and has never requested a Save"}},
		"an index below 0": {step: func(ev raft.Event, _ *raft.Effects) {
			if _, ok := ev.(*raft.TimerFired); ok {
				var next raft.Index
				_ = make([]raft.Entry, 2)[next-2]
			}
		}, want: []string{"out of range", "an index below 0"}},
		"a correct node passes": {step: func(raft.Event, *raft.Effects) {}},
	} {
		t.Run(name, func(t *testing.T) {
			code := cluster.Code{
				Raft: raft.Implementation{Name: "odd", New: func() raft.Machine {
					return &odd{node.Node().New(), c.step, c.inspect}
				}},
				Server: service.Server(), Client: service.Client(),
			}
			e := lab.Exercise{Name: "x", Judged: lab.Raft, Tests: []lab.Test{{Name: "elects", Points: 1, Play: func(r *lab.Run) error {
				_, err := r.Elected(2 * time.Second)
				return err
			}}}}
			res := e.Run(code, lab.Options{Seeds: []uint64{1}, Whole: true}, nil, nil)[0]
			if res.Passed != (c.want == nil) {
				t.Fatalf("the wait for a leader passed: got %t, want %t; the reason is %q", res.Passed, c.want == nil, res.Reason)
			}
			expect.Contains(t, "the failure message", res.Reason, c.want...)
			// The file may be used without the report, so it must have the message.
			const header = "# failed test: elects\n# message: "
			if !res.Passed {
				expect.Contains(t, "the failed test's scenario", res.Scenario, header)
			} else if strings.Contains(res.Scenario, header) {
				t.Errorf("the test passed, so want no %q in its scenario, got:\n%s", header, res.Scenario)
			}
		})
	}
}
