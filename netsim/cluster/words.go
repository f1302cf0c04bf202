package cluster

import (
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Short names for the most frequent functions of package words.

func name(id raft.ID) string                 { return words.Name(id) }
func names(ids []raft.ID) string             { return words.Names(ids) }
func listed(items []string) string           { return words.List(items) }
func byCount(n int, one, many string) string { return words.ByCount(n, one, many) }

func endpointName(e script.Endpoint) string { return words.Upper(e) }

func linkText(from, to script.Endpoint, oneWay bool) string {
	if oneWay {
		return "link from " + endpointName(from) + " to " + endpointName(to)
	}
	return "link between " + endpointName(from) + " and " + endpointName(to)
}
