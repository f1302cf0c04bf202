package hunt_test

import (
	"slices"
	"testing"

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
	if !swaps(ours()) || swaps(otherServer) || swaps(otherClient) {
		t.Errorf("compare-and-swap with our machines: %t, another server: %t, another client: %t", swaps(ours()), swaps(otherServer), swaps(otherClient))
	}
}
