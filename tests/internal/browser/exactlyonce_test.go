//go:build slow

package browser

import (
	"testing"
)

// A first visit leads to both futures of a lost reply with a finger alone. The shell's tests also do
// this on a laptop.
func TestAFirstVisitShowsALostReplyWithAndWithoutSessions(t *testing.T) {
	r := open(t, View{Width: 390, Height: 664, Scale: small, Touch: true}, "")
	r.more("faults")
	r.tap("button/lose")
	r.tap(r.saying("tip/next", "Fire 5 Appends"))
	r.saying("tip", "was applied only once")
	r.state("no violation with the session table", func(s State) bool { return len(s.Verdict.Violations) == 0 })

	r.tap(r.saying("tip/next", "without the table"))
	r.saying("tip", "was applied again")
	if len(r.paused().Verdict.Violations) == 0 {
		t.Error("the run without the session table has no violation, want one for the Append that was applied twice")
	}
	if got := r.futures(); len(got) != 2 {
		t.Errorf("got the futures %+v, want two: with and without the session table", got)
	}
}
