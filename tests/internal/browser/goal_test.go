//go:build slow

package browser

import (
	"testing"
)

// fastClock lets the clock of the page run four times as fast. The program then plays the same ticks in fewer frames.
const fastClock = `{ const now = performance.now.bind(performance); performance.now = () => 4 * now(); }`

// A first visit shows a partition from the first Append to the retry, with four clicks. The shell's
// tests also do this on a phone.
func TestFourClicksShowAPartitionOnAFirstVisit(t *testing.T) {
	r := open(t, View{Width: 1366, Height: 657, Scale: small, Script: fastClock}, "")
	completed := func(what string, want int) {
		t.Helper()
		// A busy machine plays slowly, so the limit is in virtual time.
		for limit, done := 0.0, 0; done < want; {
			s := r.state("the completion of "+what, func(s State) bool {
				done = 0
				for _, c := range s.Clients {
					done += int(c.Completed)
				}
				return done >= want || s.Time > limit
			})
			if limit = s.Time + 0.02; limit > 10 {
				t.Fatalf("waiting for %s: %d operations are complete in all after 10 virtual seconds, want %d", what, done, want)
			}
		}
	}
	r.state("S1 commits its first entry", func(s State) bool { return s.Servers[0].Commit > 0 })
	r.click("button/fire")
	completed("the first Appends", 5)
	r.click("button/partition")
	r.click("button/fire")
	// Whether the leaders overlap depends on the instant of the click. The shell's tests check both cases.
	completed("the Appends of the majority", 9)
	r.saying("log/", "will be overwritten")
	r.click("button/heal")
	r.saying("cell/", "replaced")
	completed("the retry", 10)
	r.state("no violation after the partition has healed", func(s State) bool { return len(s.Verdict.Violations) == 0 })
}
