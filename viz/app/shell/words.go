package shell

import (
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// names formats a list of servers: "S1 S3".
func names(ids []raft.ID) string {
	words := make([]string, len(ids))
	for i, id := range ids {
		words[i] = serverName(id)
	}
	return strings.Join(words, " ")
}

func serverName(id raft.ID) string { return "S" + strconv.Itoa(int(id)) }

// eventName formats the number of a message for the action language.
func eventName(id netsim.EventID) string { return strconv.FormatUint(uint64(id), 10) }

// endpointName returns the displayed name of an endpoint: "S1", "C2".
func endpointName(e script.Endpoint) string {
	if e.Client != 0 {
		return clientName(e.Client)
	}
	return serverName(e.Server)
}

// thingName returns the displayed name of a thing.
func (s *Shell) thingName(t scene.Thing) string {
	switch t.Kind {
	case scene.Server:
		return serverName(t.Server)
	case scene.Client:
		return clientName(t.Client)
	case scene.Message:
		return "Message " + eventName(t.Message)
	case scene.Link:
		return endpointName(t.From) + " \u2192 " + endpointName(t.To)
	case scene.Cell:
		return serverName(t.Server) + ", index " + strconv.FormatUint(uint64(t.Index), 10)
	}
	return "Cluster"
}

// clockText writes a virtual time as minutes, seconds and milliseconds.
func clockText(d time.Duration) string {
	ms := int64(d / time.Millisecond)
	var b [24]byte
	out := strconv.AppendInt(b[:0], ms/60_000, 10)
	out = append(out, ':')
	out = appendPadded(out, ms/1000%60, 2)
	out = append(out, '.')
	return string(appendPadded(out, ms%1000, 3))
}

func appendPadded(b []byte, n int64, width int) []byte {
	for p := int64(10); width > 1; width-- {
		if n < p {
			b = append(b, '0')
		}
		p *= 10
	}
	return strconv.AppendInt(b, n, 10)
}

// quoted returns a text in quotes for an error message. It shortens a long text.
func quoted(text string) string {
	const most = 40
	if utf8.RuneCountInString(text) > most {
		text = string([]rune(text)[:most]) + "…"
	}
	return strconv.Quote(text)
}

func clientName(id kv.ClientID) string { return "C" + strconv.Itoa(int(id)) }
