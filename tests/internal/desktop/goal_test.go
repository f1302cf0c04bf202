//go:build platforms

package desktop

import "testing"

// A first start shows a partition from the first Append to the retry, with four clicks.
func TestFourClicksShowAPartitionInTheWindow(t *testing.T) {
	canShow(t)
	w := launch(t, build(t, command))
	count := func(what string, want int, of func(state) int) {
		t.Helper()
		// A busy machine plays slowly, so the limit is in virtual time.
		var s state
		for limit := 0.0; limit < 10; {
			s = w.until(what, func(s state) bool { return of(s) == want || s.Time > limit })
			if of(s) == want {
				return
			}
			limit = s.Time + 0.02
		}
		t.Fatalf("after 10 virtual seconds, still waiting for: %s; got %d", what, of(s))
	}
	leaders := func(s state) (n int) {
		for _, server := range s.Servers {
			if leads(server) {
				n++
			}
		}
		return n
	}
	waiting := func(s state) (n int) {
		for _, c := range s.Clients {
			if c.Busy {
				n++
			}
		}
		return n
	}
	count("exactly one leader", 1, leaders)
	w.press("button/fire")
	count("five busy clients after the first Appends", 5, waiting)
	count("no busy client after the first Appends", 0, waiting)
	w.press("button/partition")
	w.byID("button/heal")
	w.press("button/fire")
	// Whether the leaders overlap depends on the instant of the click. The shell's tests check both cases.
	count("five busy clients during the partition", 5, waiting)
	count("one busy client after the majority has replied", 1, waiting)
	w.saying("log/", "will be overwritten")
	w.press("button/heal")
	w.saying("cell/", "replaced")
	count("no busy client after the heal", 0, waiting)
	w.saying("verdict", "safe")
}
