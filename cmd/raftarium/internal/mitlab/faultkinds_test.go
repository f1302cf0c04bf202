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
		for cfg.Seed = 1; cfg.Seed <= 5; cfg.Seed++ {
			for _, fault := range cluster.Schedule(cfg) {
				p := &plan{servers: cfg.Servers}
				p.addFault(fault.Action)
				if len(p.steps) == 0 {
					t.Fatalf("faults %s: got no step for %q, want at least one", kind, fault.Action)
				}
			}
		}
	}
}
