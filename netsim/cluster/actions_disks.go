package cluster

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// diskVerbs are the actions on the servers' disks.
var diskVerbs = []verb{degradation(planDisk), degradation(planSlowDisk), fault(planTear), fault(planFill), fault(planFree)}

func planDisk(_ *system, a script.Disk) (actionFunc, error) {
	return func(w *World) string {
		w.sim.ResetDisks()
		setNetwork(w.sim, func(n *netsim.Network) { n.Disk = a.Write })
		return "A durable write takes " + a.Write.String()
	}, nil
}

func planSlowDisk(sys *system, a script.SlowDisk) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, anyServer)
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) { w.sim.SetDisk(s.node, a.Write) })
		return fmt.Sprintf("A durable write on %s takes %v", words.Names(ids), a.Write)
	}, err
}

func planTear(sys *system, a script.Tear) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, mustBeUp)
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) {
			records, intact := w.tearWrite(s)
			w.obs.writeTorn(s.id, records, intact)
		})
		return actionText("%s crashes during a write", "%s crash during a write", ids, "Every server is already down")
	}, err
}

func planFill(sys *system, a script.Fill) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, func(s *server) string { return reasonUnless(!sys.sim.Full(s.node), "already has a full disk") })
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) { w.sim.SetFull(s.node, true) })
		return actionText("The disk of %s is full", "The disks of %s are full", ids, "Every disk is already full")
	}, err
}

func planFree(sys *system, a script.Free) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, func(s *server) string { return reasonUnless(sys.sim.Full(s.node), "does not have a full disk") })
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) { w.sim.SetFull(s.node, false) })
		return actionText("The disk of %s has room again", "The disks of %s have room again", ids, "No disk is full")
	}, err
}
