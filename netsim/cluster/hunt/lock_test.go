package hunt_test

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/exercises/reference/service"
)

func TestOnlyMachinesThatOptInCompeteForALock(t *testing.T) {
	swaps := func(code cluster.Code) bool {
		return slices.ContainsFunc(hunt.Scenario(hunt.Default(code), 46).Steps, func(s script.Step) bool { return s.Action.Verb() == "cas" })
	}
	otherServer, otherClient := ours(), ours()
	otherServer.Server.New, otherClient.Client.New = service.Server().New, service.Client().New
	expect.Equal(t, "seed 46 uses compare-and-swap with the built-in machines, which opt in", swaps(ours()), true)
	expect.Equal(t, "seed 46 uses compare-and-swap with a server that doesn't opt in", swaps(otherServer), false)
	expect.Equal(t, "seed 46 uses compare-and-swap with a client that doesn't opt in", swaps(otherClient), false)
}
