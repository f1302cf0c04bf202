package story

import (
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// shortValue truncates a long value, keeping the end because that is where appends go.
func shortValue(value string) string {
	const maxRunes = 24
	return words.Tail(value, maxRunes)
}

// lossText returns the end of a sentence about a lost message, with the reason.
func lossText(r *netsim.Record) string {
	switch r.Why.String() {
	case "cut":
		return "is lost: the link is cut"
	case "down":
		return "is lost: the server is down"
	}
	return "is lost"
}

// faultText describes an action that can delay an operation, or end its delay. It returns "" for other events. Crashes
// and restarts are detected from the servers' states instead.
func faultText(r *netsim.Record) string {
	if r.Kind != cluster.KindAction {
		return ""
	}
	a, ok := r.Payload.(script.Action)
	if !ok {
		return ""
	}
	switch a.Verb() {
	case "heal":
		return "the network heals"
	case "partition", "isolate", "bridge", "cut", "mend", "pause", "resume", "fill", "free", "disk", "latency", "loss", "lose", "transfer":
		return cluster.Describe(r)
	}
	return ""
}

// absentServers lists the servers that are down or paused, as sentences with a leading space.
func absentServers(v *cluster.View) (text string) {
	down := v.ServersWhere(func(s *cluster.ServerView) bool { return !s.Up })
	paused := v.ServersWhere(func(s *cluster.ServerView) bool { return s.Up && s.Paused })
	if down != nil {
		text += " Down: " + words.Names(down) + "."
	}
	if paused != nil {
		text += " Paused: " + words.Names(paused) + "."
	}
	return text
}
