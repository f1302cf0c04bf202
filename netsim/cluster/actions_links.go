package cluster

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// linkVerbs are the actions that cut and restore links.
var linkVerbs = []verb{
	fault(planPartition), degradation(planIsolate), fault(planBridge), degradation(planCut), fault(planMend), fault(planHeal),
}

func planPartition(_ *system, a script.Partition) (actionFunc, error) {
	return func(w *World) string {
		w.obs.actsOn(w.servers.ids()) // unnamed servers form a group too
		partition(&w.system, a.Groups)
		return "A partition " + partitionText(a.Groups, w.servers.ids())
	}, nil
}

// partition cuts the links between groups and restores those within them. Unnamed servers form
// one more group. Unnamed clients keep their links.
func partition(sys *system, groups [][]script.Endpoint) {
	group := map[netsim.NodeID]int{} // 1-based, so unnamed nodes fall in group 0
	for g, members := range groups {
		for _, e := range members {
			group[nodeOf(e)] = g + 1
		}
	}

	servers := sys.servers.ids()
	for _, id := range servers {
		node := serverNode(id)
		for _, otherID := range servers {
			if other := serverNode(otherID); other != node {
				separated := group[node] != group[other]
				sys.sim.Cut(node, other, separated)
			}
		}
		for j := range sys.clients {
			client := sys.clients[j].node
			if group[client] != 0 {
				separated := group[node] != group[client]
				cutBothWays(sys.sim, node, client, separated)
			}
		}
	}
}

// cutBothWays cuts both directions between two nodes, or restores them if cut is false.
func cutBothWays(sim *netsim.Sim, a, b netsim.NodeID, cut bool) {
	sim.Cut(a, b, cut)
	sim.Cut(b, a, cut)
}

// partitionText describes a partition as a verb phrase, such as "cuts S1 and S2 from S3". It may overwrite servers.
func partitionText(groups [][]script.Endpoint, servers []raft.ID) string {
	parts := make([]string, len(groups))
	for i, g := range groups {
		members := make([]string, len(g))
		for j, e := range g {
			members[j] = words.Upper(e)
		}
		parts[i] = words.List(members)
	}
	switch len(parts) {
	case 1:
		return "cuts " + parts[0] + " from all the others"
	case 2:
		return "cuts " + parts[0] + " from " + parts[1]
	}

	named := slices.Concat(groups...)
	unnamed := slices.DeleteFunc(servers, func(id raft.ID) bool { return slices.Contains(named, script.Endpoint{Server: id}) })
	if len(unnamed) > 0 {
		parts = append(parts, words.Names(unnamed))
	}
	return fmt.Sprintf("cuts the network into %d parts: %s", len(parts), strings.Join(parts, "; "))
}

func planIsolate(sys *system, a script.Isolate) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, anyServer)
	if err == nil && len(ids) == len(sys.servers.ids()) {
		return nil, fmt.Errorf("no server is left to isolate %s from: leave a server out", words.Names(ids))
	}
	return func(w *World) string {
		w.obs.actsOn(ids)
		for _, other := range except(w.servers.ids(), ids...) {
			for _, id := range ids {
				cutBothWays(w.sim, serverNode(id), serverNode(other), true)
			}
		}
		return words.Names(ids) + words.ByCount(len(ids), " is", " are") + " isolated"
	}, err
}

func planBridge(_ *system, a script.Bridge) (actionFunc, error) {
	return func(w *World) string {
		bridge(&w.system, a.Server)
		return "The network has two halves, connected through " + words.Name(a.Server) + " only"
	}, nil
}

// bridge splits the other servers into two halves that are connected only through server id. It restores all other
// links between servers.
func bridge(sys *system, id raft.ID) {
	others := except(sys.servers.ids(), id)
	half := (len(others) + 1) / 2
	for i, a := range others {
		for j, b := range others {
			if a != b {
				inDifferentHalves := (i < half) != (j < half)
				sys.sim.Cut(serverNode(a), serverNode(b), inDifferentHalves)
			}
		}
		cutBothWays(sys.sim, serverNode(a), serverNode(id), false)
	}
}

func planCut(sys *system, a script.Cut) (actionFunc, error) {
	from, to := nodeOf(a.From), nodeOf(a.To)
	wasCut := sys.sim.IsCut(from, to) && (a.OneWay || sys.sim.IsCut(to, from))
	return func(w *World) string {
		setLink(w.sim, a.From, a.To, a.OneWay, true)
		return "The " + linkText(a.From, a.To, a.OneWay) + " is cut"
	}, noEffectIf(wasCut)
}

func planMend(sys *system, a script.Mend) (actionFunc, error) {
	from, to := nodeOf(a.From), nodeOf(a.To)
	wasCut := sys.sim.IsCut(from, to) || (!a.OneWay && sys.sim.IsCut(to, from))
	return func(w *World) string {
		setLink(w.sim, a.From, a.To, a.OneWay, false)
		if !wasCut {
			return "The " + linkText(a.From, a.To, a.OneWay) + " is not cut"
		}
		return "The " + linkText(a.From, a.To, a.OneWay) + " is mended"
	}, noEffectIf(!wasCut)
}

func linkText(from, to script.Endpoint, oneWay bool) string {
	if oneWay {
		return "link from " + words.Upper(from) + " to " + words.Upper(to)
	}
	return "link between " + words.Upper(from) + " and " + words.Upper(to)
}

// setLink cuts a link, or restores it if cut is false.
func setLink(sim *netsim.Sim, from, to script.Endpoint, oneWay, cut bool) {
	sim.Cut(nodeOf(from), nodeOf(to), cut)
	if !oneWay {
		sim.Cut(nodeOf(to), nodeOf(from), cut)
	}
}

func planHeal(sys *system, _ script.Heal) (actionFunc, error) {
	cuts := sys.sim.Cuts()
	return func(w *World) string {
		if len(cuts) == 0 {
			return "No link is cut"
		}
		for _, c := range cuts {
			w.obs.actsOnLink(c.From, c.To)
		}
		w.sim.MendAll()
		return "The network heals"
	}, noEffectIf(len(cuts) == 0)
}
