package findings

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// AssumptionsOf returns a sentence for each feature that sc needs from a server or client that doesn't declare it.
// raftarium's own machines declare their features through their rules.
func AssumptionsOf(code cluster.Code, sc *script.Scenario) (list []string) {
	if code.Exercise || code.Playback != nil {
		return nil
	}
	add := func(f raft.Feature, constant, assumption string) {
		switch {
		case slices.Contains(code.Lacks, f):
			list = append(list, assumption+", although code.Lacks lists "+constant)
		case !slices.Contains(code.Features, f):
			list = append(list, assumption+"; if not, add "+constant+" to code.Lacks, and hunts will leave that out")
		}
	}

	if who := withoutSessionRules(code); who != "" {
		if sc.Config.Window > 1 {
			add(raft.NeedsSessions, "raft.NeedsSessions",
				fmt.Sprintf(`your %s can handle several outstanding operations of one client ("window %d")`, who, sc.Config.Window))
		}
		if sc.Config.Sessions > 0 {
			add(raft.NeedsSessions, "raft.NeedsSessions",
				fmt.Sprintf(`your %s can handle sessions that are registered and expire (the "sessions" setting)`, who))
		}
	}
	if len(code.Client.Rules) == 0 && slices.ContainsFunc(sc.Steps, addsServer) {
		add(raft.NeedsMembership, "raft.NeedsMembership", `your client handles SetServers, which names the new servers after an "add"`)
	}
	return list
}

// withoutSessionRules names the halves of the service that have no rule about sessions, or returns "".
func withoutSessionRules(code cluster.Code) string {
	isSessionRule := func(r raft.Rule) bool { return r.Needs == raft.NeedsSessions }
	inServer := slices.ContainsFunc(code.Server.Rules, isSessionRule)
	inClient := slices.ContainsFunc(code.Client.Rules, isSessionRule)
	switch {
	case inServer && inClient:
		return ""
	case inServer:
		return "client"
	case inClient:
		return "server"
	}
	return "server and client"
}

func addsServer(step script.Step) bool {
	_, adds := script.Final(step.Action).(script.Add)
	return adds
}
