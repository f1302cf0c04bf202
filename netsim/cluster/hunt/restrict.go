package hunt

import "raftarium/netsim/cluster/script"

// withServers removes the servers above n from a scenario, and the steps that need them.
func withServers(sc *script.Scenario, n int) {
	sc.Config.Servers = n
	restrictSteps(sc, func(e script.Endpoint) bool { return int(e.Server) <= n })
}

// withClients removes the clients above n from a scenario, and the steps that need them.
func withClients(sc *script.Scenario, n int) {
	sc.Config.Clients = n
	restrictSteps(sc, func(e script.Endpoint) bool { return int(e.Client) <= n })
}

// restrictSteps removes the servers and clients that fail takesPart from sc's steps, dropping any step that needs them.
func restrictSteps(sc *script.Scenario, takesPart func(script.Endpoint) bool) {
	steps := sc.Steps[:0]
	for _, st := range sc.Steps {
		if a := script.Only(st.Action, takesPart); a != nil {
			st.Action = a
			steps = append(steps, st)
		}
	}
	sc.Steps = steps
}
