package thing

import (
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// ID returns t's node ID in the accessibility tree, such as "server/2", "client/1", "message/812", "link/s1/s2" or
// "cell/3/17", or "" for the zero Thing. An operation ("operation/1/2") is the exception: it has many nodes, each with
// its own ID.
func (t Thing) ID() string {
	switch t.Kind {
	case Server:
		return "server/" + strconv.Itoa(int(t.Server))
	case Client:
		return "client/" + strconv.Itoa(int(t.Client))
	case Message:
		return "message/" + strconv.FormatUint(uint64(t.Message), 10)
	case Link:
		return "link/" + t.From.String() + "/" + t.To.String()
	case Operation:
		return "operation/" + strconv.Itoa(int(t.Client)) + "/" + strconv.FormatUint(t.Seq, 10)
	case Cell:
		return "cell/" + strconv.Itoa(int(t.Server)) + "/" + strconv.FormatUint(uint64(t.Index), 10)
	}
	return ""
}

// Parse is the inverse of ID, for restoring the selection from a URL. It returns the zero Thing if id is invalid. To
// look up a frame's nodes, ask the canvas instead.
func Parse(id string) Thing {
	kind, rest, _ := strings.Cut(id, "/")
	first, second, hasSecond := strings.Cut(rest, "/")
	if kind == "link" && hasSecond {
		from, fromOK := parseEndpoint(first)
		to, toOK := parseEndpoint(second)
		if !fromOK || !toOK {
			return Thing{}
		}
		return OfLink(from, to)
	}

	// All other IDs continue with a number.
	n, err := strconv.ParseUint(first, 10, 64)
	if err != nil {
		return Thing{}
	}

	switch {
	// The input is untrusted, so check that n fits a server ID or a 32-bit client ID.
	case kind == "server" && !hasSecond && n <= raft.MaxServers:
		return OfServer(raft.ID(n))
	case kind == "client" && !hasSecond && n < 1<<32:
		return OfClient(kv.ClientID(n))
	case kind == "message" && !hasSecond:
		return OfMessage(netsim.EventID(n))
	case kind == "operation" && hasSecond && n < 1<<32:
		if seq, err := strconv.ParseUint(second, 10, 64); err == nil {
			return OfOperation(kv.ClientID(n), seq)
		}
	case kind == "cell" && hasSecond && n <= raft.MaxServers:
		if i, err := strconv.ParseUint(second, 10, 64); err == nil {
			return OfCell(raft.ID(n), raft.Index(i))
		}
	}
	return Thing{}
}

// parseEndpoint parses a server or client name, such as "s1" or "c2".
func parseEndpoint(s string) (script.Endpoint, bool) {
	if len(s) < 2 {
		return script.Endpoint{}, false
	}
	n, err := strconv.ParseUint(s[1:], 10, 16)
	if err != nil || n == 0 {
		return script.Endpoint{}, false
	}
	switch s[0] {
	case 's':
		return script.Endpoint{Server: raft.ID(n)}, true
	case 'c':
		return script.Endpoint{Client: kv.ClientID(n)}, true
	}
	return script.Endpoint{}, false
}
