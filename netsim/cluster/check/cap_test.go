package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim"
)

// manyViolations plays more violations than a verdict can list, and returns the events of those that don't stop a test.
// They are stale reads and lost writes, in a random order of keys and clients.
func manyViolations(r *rand.Rand) (p *play, events []netsim.EventID) {
	const keys = 2 * MaxViolations
	p = led()
	for k := range keys {
		write(p, put(fmt.Sprint("k", k), "a"))
	}

	losesWrites := r.IntN(2) == 0
	for _, k := range r.Perm(keys) {
		client := kv.ClientID(2 + r.IntN(5))
		if losesWrites && r.IntN(4) > 0 {
			p.invoke(client, put("lost", "b"))
		} else {
			p.invoke(client, get(fmt.Sprint("k", k)))
		}
		p.result(client, "")
		events = append(events, p.event)
	}

	p.pass(1)
	p.j.Report(Violation{Property: Contract, Text: "the last violation"})
	return p, events
}

func TestAFullVerdictKeepsTheCheckersViolationsAndTheEarliestOthers(t *testing.T) {
	for seed := range uint64(20) {
		p, events := manyViolations(rand.New(rand.NewPCG(seed, 9)))
		if seed%2 == 0 {
			p.j.findings.wrongResults = nil // leaves them to the final search
		}
		stopping := p.j.Violations()

		var gotStopping []Violation
		var gotEvents []netsim.EventID
		for _, v := range p.j.Final().Violations {
			if slices.Contains(stopping, v) {
				gotStopping = append(gotStopping, v)
			} else {
				gotEvents = append(gotEvents, v.Event)
			}
		}
		expect.DeepEqual(t, fmt.Sprintf("seed %d: the violations that stop a test", seed), gotStopping, stopping)
		expect.DeepEqual(t, fmt.Sprintf("seed %d: the other violations' events", seed), gotEvents, events[:MaxViolations-len(stopping)])
	}
}

func TestAFullVerdictSoFarBeginsWithTheFirstWrongResult(t *testing.T) {
	p := led()
	for k := range MaxViolations {
		write(p, put(fmt.Sprint("k", k), "a"))
	}
	for k := range MaxViolations {
		p.invoke(2, get(fmt.Sprint("k", MaxViolations-1-k)))
		p.result(2, "")
	}
	p.j.Report(Violation{Property: Contract, Text: "the last violation"})

	expect.Equal(t, "the first violation's key", p.j.Quick().Violations[0].Key, fmt.Sprint("k", MaxViolations-1))
}
