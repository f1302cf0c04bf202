package liveness

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

type timers = []kv.ClientTimer

// firstServerDown lets the reference client send its first request to a server that is down, at 1 s.
const firstServerDown = "servers 3\nclients 1\nworkload none\nat 0s timeout s1\nat 0s crash s2\nat 1s put c1 x last\n"

func TestTimerWithoutARetryOnlyPostponesTheVerdict(t *testing.T) {
	const second = time.Second
	cancel := kv.ClientTimer{Key: 1, Cancel: true}
	for name, c := range map[string]struct {
		atInvoke, atTimer timers
		at                time.Duration
		text              string
	}{
		"no long timer":        {nil, nil, 3 * second, "C1 sent no request for 2s"},
		"cancelled at once":    {timers{timer(1, 5*second), cancel}, nil, 3 * second, "C1 sent no request for 2s"},
		"cancelled later":      {timers{timer(0, 3*second), timer(1, 10*second)}, timers{cancel}, 4 * second, "C1 sent no request for 3s"},
		"expires":              {timers{timer(1, 10*second)}, nil, 11 * second, "C1 sent no request for 10s"},
		"too long":             {timers{timer(1, 11*second)}, nil, 3 * second, "its timer of 11s is longer than the allowed 10s"},
		"expires for ever":     {timers{timer(0, 3*second)}, timers{timer(0, 3*second)}, 21 * second, "a client must retry within 20s, but C1 sent no request for 20s"},
		"is replaced for ever": {timers{timer(0, second/10)}, timers{timer(0, second/10), timer(1, 3*second)}, 21 * second, "C1 sent no request for 20s"},
		"ticks for ever":       {timers{timer(0, second/100)}, timers{timer(0, second/100)}, 21 * second, "C1 sent no request for 20s"},
	} {
		t.Run(name, func(t *testing.T) {
			code := changed(reference(), neverRetries(c.atInvoke, c.atTimer))
			v := play(t, code, parse(t, "for 22s\n"+firstServerDown)).Final()
			if v.Progress != check.No {
				t.Fatalf("a client that never retries got %s, want a violation of progress", summary(v))
			}
			got := v.Violations[0]
			expect.Equal(t, "the time of the violation", got.At.Duration().Round(time.Microsecond), c.at)
			if !strings.HasSuffix(got.Text, c.text) {
				t.Errorf("got the violation %q, want %q at its end", got.Text, c.text)
			}
		})
	}
}

func TestVerdictNamesALongPause(t *testing.T) {
	client := waits(5*time.Second, 10*time.Millisecond)
	for _, c := range []struct {
		name, length string
		changes      []change
		want         string
	}{
		{"the run ends during the pause", "4s", []change{client}, "C1 waited for a result from 1s to 4s, and sent no request for 3s of this time: the run ended while its timer was running, and a client may pause for up to 20s"},
		{"the retry succeeds", "9s", []change{client}, "and sent no request for 5s of this time"},
		{"every retry goes to a dead server", "60s", []change{client, staysWithS2}, "the time limit was extended by 45s, because C1 paused for 5s before a retry"},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := play(t, changed(reference(), c.changes...), parse(t, "for "+c.length+"\n"+firstServerDown)).Final()
			got := v.Stall
			if v.Progress == check.No {
				got = v.Violations[0].Text
			}
			expect.Contains(t, "the explanation of C1's wait after "+c.length, got, c.want)
		})
	}
}

func TestPauseExcusesOnlyTheWaitOfItsClient(t *testing.T) {
	client := waits(5*time.Second, 10*time.Millisecond)
	for name, c := range map[string]struct {
		steps   string
		changes []change
	}{
		"the leader does not commit the retry": {"", []change{client, neverCommitsLast}},
		"the next operation gets no retry": {"at 7s crash s1\nat 7s restart s2\nat 8s put c1 y last\n", []change{client, editClient(
			func(inner kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
				inner.Step(ev, out)
				if len(out.Sends) > 0 && out.Sends[0].Req.Op.Key == "y" {
					out.Timers = nil
				}
			})}},
	} {
		t.Run(name, func(t *testing.T) {
			v := play(t, changed(reference(), c.changes...), parse(t, "for 11s\n"+firstServerDown+c.steps)).Final()
			if v.Progress != check.No {
				t.Errorf("got %s, want a violation of progress despite C1's earlier pause of 5s", summary(v))
			}
		})
	}
}

func TestALongPauseOfAnEarlierOperationEarnsNoTime(t *testing.T) {
	// The first operation has a timeout of 5 s. The second one has 300 ms, and is always sent to S2.
	client := editClient(func(inner kv.Client, ev kv.ClientEvent, out *kv.ClientEffects) {
		inner.Step(ev, out)
		switch {
		case len(out.Sends) == 0:
		case out.Sends[0].Req.Op.Key == "x":
			out.Timers = timers{timer(0, 5*time.Second)}
		default:
			out.Sends[0].To = 2
			out.Timers = timers{timer(0, 300*time.Millisecond)}
		}
	})
	v := play(t, changed(reference(), client), parse(t, "for 14s\n"+firstServerDown+"at 8s put c1 y last\n")).Final()
	const want = "the time limit was extended by 2.7s, because C1 paused for 300ms before a retry"
	if got := stallOf(t, &v); !strings.HasSuffix(got, want) {
		t.Errorf("got the stall %q, want %q at its end", got, want)
	}
}

func wantHuntToFindAStall(t *testing.T, code cluster.Code, o hunt.Options, seed uint64) {
	t.Helper()
	trial, err := hunt.Try(code, o, seed)
	if err != nil {
		t.Fatalf("running the hunt: %v", err)
	}
	if first, found := trial.First(); !found {
		t.Error("the hunt finds nothing, want a violation of progress")
	} else if first.Property != check.Progress {
		t.Errorf("the hunt finds a violation of %s (%s), want one of progress", first.Property, first.Text)
	}
}

func TestHuntFindsAClientThatOnlyTicks(t *testing.T) {
	for _, tick := range []time.Duration{10 * time.Millisecond, 700 * time.Millisecond, check.MaxPause} {
		code := changed(reference(), neverRetries(nil, timers{timer(0, tick)}))
		o := hunt.Default(code)
		o.Subjects = []string{"recovery"}
		o.MaxEvents = 1 // this ends the long run, which is too short for the verdict
		for seed := range uint64(slow.Count(1, 2)) {
			t.Run(fmt.Sprintf("ticks of %v, seed %d", tick, seed+1), func(t *testing.T) {
				wantHuntToFindAStall(t, code, o, seed+1)
			})
		}
	}
}

func TestHuntFindsAClientThatNeverRetries(t *testing.T) {
	for _, length := range []time.Duration{time.Second, time.Minute} {
		for name, atInvoke := range map[string]timers{
			"cancelled": {timer(1, length), {Key: 1, Cancel: true}},
			"running":   {timer(1, length)},
		} {
			code := changed(reference(), neverRetries(atInvoke, nil))
			for seed := range uint64(slow.Count(1, 6)) {
				t.Run(fmt.Sprintf("%s timer of %v, seed %d", name, length, seed+1), func(t *testing.T) {
					wantHuntToFindAStall(t, code, hunt.Default(code), seed+1)
				})
			}
		}
	}
}

func TestClientWithLongPausesCausesNoViolation(t *testing.T) {
	lengths := []time.Duration{10 * time.Millisecond, 200 * time.Millisecond, time.Second, 3 * time.Second, check.MaxPause}
	for _, timeout := range lengths[1:] {
		for _, pause := range lengths {
			for _, afterTimeout := range []bool{false, true} {
				code := changed(reference(), waits(timeout, pause))
				if afterTimeout {
					code = changed(reference(), waits(timeout, 10*time.Millisecond), pausesAfterTimeout(pause))
				}
				for seed := range slow.Count(1, 3) {
					t.Run(fmt.Sprintf("timeout %v, pause %v, pauses after a timeout %t, seed %d", timeout, pause, afterTimeout, seed+1), func(t *testing.T) {
						text := fmt.Sprintf("servers 5\nclients %d\nworkload none\nseed %d\nfor %v\n", 1+seed%3, seed+1, 5*time.Second+6*(timeout+pause))
						text += fmt.Sprintf("at 0s crash s2\nat 0s fire %[1]d x\nat 1s crash leader\nat 1s fire %[1]d y\n", 1+seed%3)
						if v := play(t, code, parse(t, text)).Final(); !v.OK() {
							t.Errorf("%sgot %s, want no violation", text, summary(v))
						}
					})
				}
			}
		}
	}
}
