package cluster

import (
	"strings"
	"unicode/utf8"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Short names for the most frequent functions of package words.

func name(id raft.ID) string                 { return words.Name(id) }
func names(ids []raft.ID) string             { return words.Names(ids) }
func listed(items []string) string           { return words.List(items) }
func byCount(n int, one, many string) string { return words.ByCount(n, one, many) }

func endpointName(e script.Endpoint) string { return strings.ToUpper(e.String()) }

func linkText(from, to script.Endpoint, oneWay bool) string {
	if oneWay {
		return "link from " + endpointName(from) + " to " + endpointName(to)
	}
	return "link between " + endpointName(from) + " and " + endpointName(to)
}

// opText formats an operation for a sentence, in at most 40 bytes.
func opText(o kv.Op) string {
	o.Key, o.Value = script.Visible(o.Key), script.Visible(o.Value)
	if o.Kind != kv.Get && o.Value == "" {
		o.Value = `""`
	}
	s := strings.TrimRight(o.String(), " ")
	if len(s) > 40 {
		end := 37
		for !utf8.RuneStart(s[end]) {
			end--
		}
		s = s[:end] + "..."
	}
	return s
}
