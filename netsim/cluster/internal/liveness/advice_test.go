package liveness

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/raft"
)

// The rule: the advice calls timeouts too short, or their range too narrow, only if that is so.
func TestTimeoutAdviceNamesOnlyAReasonThatHolds(t *testing.T) {
	random := rand.New(rand.NewPCG(9, 9))
	duration := func() time.Duration { return ms << random.IntN(12) }
	for range 2000 {
		shortest := duration()
		spread := duration() * time.Duration(random.IntN(2))
		tm := timing{
			Timing:  raft.Timing{Heartbeat: duration(), ElectionMin: shortest, ElectionMax: shortest + spread},
			latency: duration(),
			disk:    duration(),
		}
		if tm.meetsRequirement() {
			continue
		}
		voters := 1 + 2*random.IntN(2)
		reply := 2 * (tm.latency + tm.disk)
		tooShort := reply > shortest
		if voters == 1 {
			tooShort = tm.disk >= shortest
		}
		tooNarrow := voters > 1 && !tooShort && spread <= reply+reply/8
		lateHeartbeats := tm.electionsFit(reply)

		got := tm.timeoutAdvice(voters)

		for text, want := range map[string]bool{
			"too short for that":       tooShort,
			"too short for heartbeats": lateHeartbeats,
			"try longer timeouts":      tooShort || lateHeartbeats,
			"too narrow":               tooNarrow,
			"try a wider range":        tooNarrow,
		} {
			if strings.Contains(got, text) != want {
				t.Fatalf("with %d voters, the advice says %q: got %t, want %t, in:\n%s", voters, text, !want, want, got)
			}
		}
	}
}
