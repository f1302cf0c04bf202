package mitlab

import (
	"testing"

	"raftarium/internal/keywords"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func TestEveryActionOfALabFaultBecomesAStep(t *testing.T) {
	for _, kind := range keywords.LabFaults {
		cfg := script.DefaultConfig()
		cfg.Faults = []script.Fault{script.Fault(kind)}
		actions := 0
		for cfg.Seed = 1; cfg.Seed <= 5; cfg.Seed++ {
			for _, fault := range cluster.Schedule(cfg) {
				actions++
				p := &plan{servers: cfg.Servers}
				p.addFault(fault.Action)
				if len(p.steps) == 0 {
					t.Fatalf("faults %s, seed %d: got no step for %q, want at least one", kind, cfg.Seed, fault.Action)
				}
			}
		}
		if actions == 0 {
			t.Errorf("faults %s: seeds 1 to 5 schedule no action, want some to convert", kind)
		}
	}
}
