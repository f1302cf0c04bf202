package address

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
)

func TestALongAddressLosesItsReloadStateBeforeItsRun(t *testing.T) {
	for _, c := range []struct {
		steps                 int
		keepsRun, keepsReload bool
	}{
		{steps: 10, keepsRun: true, keepsReload: true},
		{steps: 1800, keepsRun: true},
		{steps: 4000},
	} {
		t.Run(fmt.Sprint(c.steps, " steps"), func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			var scenario strings.Builder
			for range c.steps {
				fmt.Fprintf(&scenario, "at 1s put c1 x %x\n", random.Uint64())
			}
			l := link.Start{Scenario: scenario.String(), Present: true}
			l.Reload = link.Reload{Changes: 1, Base: l.Scenario}

			text, fits := Fragment(l)
			got, err := link.Parse(text)
			if err != nil {
				t.Fatalf("parsing the fragment: %v", err)
			}
			expect.Equal(t, "fits", fits, c.keepsRun)
			expect.Equal(t, "the fragment has the run", got.Scenario == l.Scenario, c.keepsRun)
			expect.Equal(t, "the fragment has reload state", got.Reload != link.Reload{}, c.keepsReload)
			expect.Equal(t, "the fragment keeps presenting", got.Present, true)
		})
	}
}
