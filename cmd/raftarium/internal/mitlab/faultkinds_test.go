package mitlab

import (
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func TestEveryActionOfALabFaultBecomesAStep(t *testing.T) {
	for _, kind := range script.LabFaultNames {
		t.Run(string(kind), func(t *testing.T) {
			cfg := script.DefaultConfig()
			cfg.Faults = []script.Fault{script.Fault(kind)}
			actions := 0
			for cfg.Seed = 1; cfg.Seed <= 5; cfg.Seed++ {
				for _, fault := range cluster.Schedule(cfg) {
					actions++
					p := &plan{servers: cfg.Servers}
					p.addFault(fault.Action)
					if len(p.steps) == 0 {
						t.Fatalf("seed %d: addFault(%q) adds no step to the plan, want at least one", cfg.Seed, fault.Action)
					}
				}
			}
			if actions == 0 {
				t.Error("seeds 1 to 5 schedule no action of this fault, want some to convert")
			}
		})
	}
}
