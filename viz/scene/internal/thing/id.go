package thing

import (
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// ID returns the ID of the thing's node in the tree: "server/2", "client/1", "message/812",
// "link/s1/s2", "cell/3/17", or "" for nothing. An operation, "operation/1/2", has many nodes with
// other IDs.
func (t Thing) ID() string {
	switch t.Kind {
	case Server:
		return "server/" + strconv.Itoa(int(t.Server))
	case Client:
		return "client/" + strconv.Itoa(int(t.Client))
	case Message:
		return "message/" + strconv.FormatUint(uint64(t.Message), 10)
	case Link:
		return "link/" + endpointName(t.From) + "/" + endpointName(t.To)
	case Operation:
		return "operation/" + strconv.Itoa(int(t.Client)) + "/" + strconv.FormatUint(t.Seq, 10)
	case Cell:
		return "cell/" + strconv.Itoa(int(t.Server)) + "/" + strconv.FormatUint(uint64(t.Index), 10)
	}
	return ""
}

// Parse is the inverse of ID, for the selection in a link. It returns the zero Thing for any
// other text. The canvas knows the things of a frame's nodes.
func Parse(id string) Thing {
	kind, rest, _ := strings.Cut(id, "/")
	first, second, two := strings.Cut(rest, "/")
	n, err := strconv.ParseUint(first, 10, 64)
	switch {
	case kind == "link" && two:
		from, ok1 := parseEndpoint(first)
		to, ok2 := parseEndpoint(second)
		if ok1 && ok2 {
			return OfLink(from, to)
		}
	case err != nil:
	case kind == "server" && !two && n <= raft.MaxServers:
		return OfServer(raft.ID(n))
	case kind == "client" && !two && n < 1<<32:
		return OfClient(kv.ClientID(n))
	case kind == "message" && !two:
		return OfMessage(netsim.EventID(n))
	case kind == "operation" && two && n < 1<<32:
		if seq, err := strconv.ParseUint(second, 10, 64); err == nil {
			return OfOperation(kv.ClientID(n), seq)
		}
	case kind == "cell" && two && n <= raft.MaxServers:
		if i, err := strconv.ParseUint(second, 10, 64); err == nil {
			return OfCell(raft.ID(n), raft.Index(i))
		}
	}
	return Thing{}
}

func endpointName(e script.Endpoint) string {
	if e.Server != raft.None {
		return e.Server.String()
	}
	return e.Client.String()
}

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
