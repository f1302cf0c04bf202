//go:build slow

package browser

import (
	"testing"
	"time"
)

// A first visit leads to both futures of a lost reply with the pointer alone.
func TestALostReplyOnAFirstVisit(t *testing.T) {
	for name, v := range map[string]View{
		"laptop": {Width: 1366, Height: 657, Scale: small},
		"phone":  {Width: 390, Height: 664, Scale: small, Touch: true},
	} {
		t.Run(name, func(t *testing.T) {
			r := open(t, v, "")
			start, press := time.Now(), r.click
			if v.Touch {
				press = r.tap
				r.more("faults")
			}
			press("button/lose")
			press(r.saying("tip/next", "Fire 5 Appends"))
			r.saying("tip", "The retry did no harm")
			r.state("no violation", func(s State) bool { return len(s.Verdict.Violations) == 0 })
			press(r.saying("tip/next", "without the table"))
			r.saying("tip", "The retry took effect again")
			if s, futures := r.paused(), r.futures(); len(s.Verdict.Violations) == 0 || len(futures) != 2 {
				t.Errorf("futures %v, verdict %+v", futures, s.Verdict)
			}
			t.Logf("both futures after %v", time.Since(start))
		})
	}
}
