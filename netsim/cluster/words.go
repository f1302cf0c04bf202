package cluster

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// name returns a server's name in a sentence: "S1".
func name(id raft.ID) string {
	if id == raft.None {
		return strings.ToUpper(id.String())
	}
	return "S" + digits(id)
}

// digits formats a number that is not negative.
func digits[N ~int | ~uint8 | ~uint16 | ~uint32 | ~uint64](n N) string {
	return strconv.FormatUint(uint64(n), 10)
}

// names lists servers as people do: "S1, S2 and S3".
func names(ids []raft.ID) string {
	words := make([]string, len(ids))
	for i, id := range ids {
		words[i] = name(id)
	}
	return listed(words)
}

func listed(words []string) string {
	if n := len(words); n > 1 {
		return strings.Join(words[:n-1], ", ") + " and " + words[n-1]
	}
	return strings.Join(words, "")
}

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

func span(first, last raft.Index) string {
	if first == last {
		return "entry " + digits(first)
	}
	return "entries " + digits(first) + "-" + digits(last)
}

func byCount(n int, one, more string) string {
	if n == 1 {
		return one
	}
	return more
}
