//go:build slow

package browser

import "testing"

// The search for a decision is a coroutine, which this runs in WebAssembly. The shell's tests cover the other rules.
func TestAReplayWithTheRuleShowsItsDecisionAndSurvivesAReload(t *testing.T) {
	t.Parallel()
	r := open(t, wide, "")
	r.leader()
	r.ok(r.Call("do", "without answer-after-commit"))
	r.ok(r.Call("do", "fire 5 x"))
	r.ok(r.Call("advance", "1s"))

	r.click("violation/compare")
	r.saying("pair/decision/A", "answers")
	r.click(r.saying("tip/next", "Play both"))
	r.saying("pair/decision/A", "although it wasn't committed")

	harm := r.paused()
	r.until("the address names the harm's position, and is paused", func() bool {
		address := r.address()
		return address.Events == uint64(harm.Events) && !address.Play
	})
	r.ok(r.Reload())
	r.saying("pair/decision/A", "although it wasn't committed")
	r.saying("tip/text", "That is why Raft has the rule")
}
