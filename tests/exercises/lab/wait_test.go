package lab

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/builtin"
)

func TestTimeoutErrorsAreSentences(t *testing.T) {
	at := netsim.Time(2632 * time.Millisecond)
	waited := &timeoutError{expected: "s1 should follow", within: 2 * time.Second, at: at}
	broken := &violation{Violation: check.Violation{Property: check.ElectionSafety, At: 233_695_906, Text: "S2 leads"}}
	for _, c := range []struct {
		name string
		err  error
		want string
	}{
		{"timeout", waited, "s1 should follow. But 2s later, at 2.632s, that still isn't the case"},
		{"timeout with the actual state", &timeoutError{expected: "s1 should follow", at: at, actual: "s1 leads", detail: ". It is alone"}, "s1 should follow. But at 2.632s, s1 leads. It is alone"},
		{"timeout with a hint", Hint(waited, "Does it hear of %v?", "s2"), "s1 should follow. But 2s later, at 2.632s, that still isn't the case. Does it hear of s2?"},
		{"nested hints", Hint(fmt.Errorf("round 1: %w", Hint(waited, "Why?")), "How?"), "round 1: s1 should follow. But 2s later, at 2.632s, that still isn't the case. Why? How?"},
		{"violation ignores a hint", Hint(broken, "Does it hear of s2?"), "election safety is violated at 234ms: S2 leads"},
		{"other error ignores a hint", Hint(errors.New("no"), "Why?"), "no"},
	} {
		t.Run(c.name, func(t *testing.T) { expect.DeepEqual(t, "the error's text", c.err.Error(), c.want) })
	}
	expect.Equal(t, `Hint(nil, "Why?")`, Hint(nil, "Why?"), nil)
}

func TestFatalfAndAPanicEndALabTestWithDifferentReasons(t *testing.T) {
	for want, scenario := range map[string]func(*T){
		"round 1: at 0s, wrong": func(r *T) {
			r.Prefix("round %d: ", 1).Fatalf("wrong")
			t.Error("the lab test continued after Fatalf, want it stopped")
		},
		"the test could not continue, probably because your code reported an impossible state: nonsense": func(*T) { panic(errors.New("nonsense")) },
	} {
		e := Exercise{Tests: []Test{{Play: Steps(scenario)}}}
		if got := e.Run(builtin.Code(), Options{Whole: true}, nil, nil)[0].Reason; got != want {
			t.Errorf("the lab test's failure message:\n got %q\nwant %q", got, want)
		}
	}
}
