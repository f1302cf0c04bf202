package scene

import (
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Kind is the kind of a Thing.
type Kind uint8

// The kinds of things that can be selected.
const (
	Nothing Kind = iota
	Server
	Client
	Message
	Link // one end of a link: that of From
	Cell
	Operation // a piece of a value, or a session
)

// Thing identifies a thing on the stage or in the logs. The zero Thing is nothing. Things are
// comparable with ==.
type Thing struct {
	Kind     Kind
	Server   raft.ID         // set for a Server or Cell
	Client   kv.ClientID     // set for a Client or Operation
	Seq      uint64          // set for an Operation
	Message  netsim.EventID  // set for a Message
	Index    raft.Index      // set for a Cell
	From, To script.Endpoint // set for a Link
}

// ThingServer returns the Thing of a server.
func ThingServer(id raft.ID) Thing { return Thing{Kind: Server, Server: id} }

// ThingClient returns the Thing of a client.
func ThingClient(id kv.ClientID) Thing { return Thing{Kind: Client, Client: id} }

// ThingMessage returns the Thing of a message.
func ThingMessage(id netsim.EventID) Thing { return Thing{Kind: Message, Message: id} }

// ThingCell returns the Thing of a cell in the log grid.
func ThingCell(id raft.ID, i raft.Index) Thing { return Thing{Kind: Cell, Server: id, Index: i} }

// ThingOperation returns the Thing of a client's operation.
func ThingOperation(id kv.ClientID, seq uint64) Thing {
	return Thing{Kind: Operation, Client: id, Seq: seq}
}

// ThingLink returns the Thing of the end at from of the link between from and to.
func ThingLink(from, to script.Endpoint) Thing { return Thing{Kind: Link, From: from, To: to} }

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

// ParseThing is the inverse of ID, for the selection in a link. It returns the zero Thing for any
// other text. Use [Scratch.Thing] for the nodes of a frame.
func ParseThing(id string) Thing {
	kind, rest, _ := strings.Cut(id, "/")
	first, second, two := strings.Cut(rest, "/")
	n, err := strconv.ParseUint(first, 10, 64)
	switch {
	case kind == "link" && two:
		from, ok1 := parseEndpoint(first)
		to, ok2 := parseEndpoint(second)
		if ok1 && ok2 {
			return ThingLink(from, to)
		}
	case err != nil:
	case kind == "server" && !two && n <= raft.MaxServers:
		return ThingServer(raft.ID(n))
	case kind == "client" && !two && n < 1<<32:
		return ThingClient(kv.ClientID(n))
	case kind == "message" && !two:
		return ThingMessage(netsim.EventID(n))
	case kind == "operation" && two && n < 1<<32:
		if seq, err := strconv.ParseUint(second, 10, 64); err == nil {
			return ThingOperation(kv.ClientID(n), seq)
		}
	case kind == "cell" && two && n <= raft.MaxServers:
		if i, err := strconv.ParseUint(second, 10, 64); err == nil {
			return ThingCell(raft.ID(n), raft.Index(i))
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
