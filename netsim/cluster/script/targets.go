package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/raft"
)

// Actions refer to servers and clients in two ways. An [Endpoint] is one specific server or client, such as "s1" or
// "c2". A [Target] is a set of servers that is resolved when the action runs, such as "leader" or "all".

// Endpoint is a server or a client; exactly one of the two is set.
type Endpoint struct {
	Server raft.ID
	Client kv.ClientID
}

// String returns "s1" for a server, "c1" for a client, and "nobody" for the zero value.
func (e Endpoint) String() string {
	if e.Client != 0 {
		return e.Client.String()
	}
	return e.Server.String()
}

// ClientNode returns a client's network node. A server's node number is its ID, and clients are numbered after the
// largest possible server ID.
func ClientNode(id kv.ClientID) netsim.NodeID { return MaxServers + netsim.NodeID(id) }

// EndpointAt returns the server or client at network node n. For a node beyond the clients, such as the operator's, it
// returns an invalid client.
func EndpointAt(n netsim.NodeID) Endpoint {
	if n <= MaxServers {
		return Endpoint{Server: raft.ID(n)}
	}
	return Endpoint{Client: kv.ClientID(n - MaxServers)}
}

func isServerName(word string) bool { return lex.IsName(word) && word[0] == 's' }

func isClientName(word string) bool { return lex.IsName(word) && word[0] == 'c' }

// parseEndpoint parses a lower-case name. If that fails it returns the zero Endpoint, along with an error message if
// the word resembles a name.
func parseEndpoint(name string) (e Endpoint, mistake string) {
	if lex.IsDigits(name) {
		return e, fmt.Sprintf("a name needs a letter: `s%[1]s` is a server, and `c%[1]s` is a client", shorten(name))
	}
	if !lex.IsName(name) {
		return e, ""
	}

	n, err := strconv.ParseUint(name[1:], 10, 16)
	switch {
	case name[0] == 's' && (err != nil || n < 1 || n > MaxServers):
		return e, describeServers(anyRun)
	case name[0] == 'c' && (err != nil || n < 1 || n > MaxClients):
		return e, describeClients(anyRun)
	case name[1] == '0':
		return e, fmt.Sprintf("it must be written `%c%d`", name[0], n)
	case name[0] == 's':
		return Endpoint{Server: raft.ID(n)}, ""
	}
	return Endpoint{Client: kv.ClientID(n)}, ""
}

// checkEndpoint returns an error if the run does not have e.
func checkEndpoint(e Endpoint, run limits) *Error {
	switch {
	case e.Server != 0 && e.Client != 0:
		return errorAt(e.Server.String()+" and "+e.Client.String(), "an endpoint must be either a server or a client")
	case e.Client != 0:
		if int64(e.Client) > int64(run.clients) {
			return errorAt(e.String(), "%s", describeClients(run))
		}
	case !slices.Contains(run.servers, e.Server):
		return errorAt(e.String(), "%s", describeServers(run))
	}
	return nil
}

// describeServers says which servers exist, for an error message.
func describeServers(run limits) string {
	n := len(run.servers)
	switch {
	case run.global:
		return fmt.Sprintf("servers are called s1 to s%d", n)
	case n == 0:
		return "this run has no servers"
	case n == 1:
		return fmt.Sprintf("this run has only %v", run.servers[0])
	case run.servers[n-1] == raft.ID(n):
		return fmt.Sprintf("this run has s1 to s%d", n)
	}
	names := make([]string, n)
	for i, id := range run.servers {
		names[i] = id.String()
	}
	return "this run has " + words.Join(names, "and")
}

// describeClients says which clients exist, for an error message.
func describeClients(run limits) string {
	switch {
	case run.global:
		return fmt.Sprintf("clients are called c1 to c%d", run.clients)
	case run.clients == 0:
		return "this run has no clients"
	case run.clients == 1:
		return "this run has only the client c1"
	}
	return fmt.Sprintf("this run has the clients c1 to c%d", run.clients)
}

// Target selects servers: by ID, or by their role at the time of the action. IDs and Leader can be combined, but All
// must be used alone. [Target.Resolve] returns the selected servers.
type Target struct {
	IDs    []raft.ID // in the order given
	Leader bool      // the leader of the highest term, if any
	All    bool
}

// String returns the target as written in an action: "s1 s2", "leader", "all".
func (t Target) String() string {
	if t.All {
		return "all"
	}
	words := make([]string, 0, len(t.IDs)+1)
	if t.Leader {
		words = append(words, "leader")
	}
	for _, id := range t.IDs {
		words = append(words, id.String())
	}
	return strings.Join(words, " ")
}

// Resolve returns the selected servers without duplicates: the leader first, then t.IDs in order. Pass [raft.None] if
// there is no leader.
func (t Target) Resolve(servers []raft.ID, leader raft.ID) []raft.ID {
	if t.All {
		return slices.Clone(servers)
	}
	var out []raft.ID
	if t.Leader && leader != raft.None {
		out = append(out, leader)
	}
	for _, id := range t.IDs {
		if !t.Leader || id != leader {
			out = append(out, id)
		}
	}
	return out
}

// subject formats the target for a sentence: "the leader and S2".
func (t Target) subject() string {
	if t.All {
		return "all servers"
	}
	var list []string
	if t.Leader {
		list = append(list, "the leader")
	}
	for _, id := range t.IDs {
		list = append(list, words.Name(id))
	}
	return words.List(list)
}

// readTarget reads servers, "leader" or "all". It also consumes and returns the following token.
func readTarget(args arguments) (target Target, after lex.Token) {
	target, after = readServers(args)
	requireServers(args, target, after)
	return target, after
}

// readServers is like readTarget, but also accepts an empty list, and a client after it.
func readServers(args arguments) (target Target, after lex.Token) {
	for {
		t := args.next()
		switch name := t.Lower(); {
		case name == "leader" && target.Leader:
			args.fail(t, "the leader is already listed")
		case name == "leader":
			target.Leader = true
		case name == "all":
			target.All = true
		case isServerName(name):
			target.IDs = append(target.IDs, args.endpoint(t, "servers").Server)
		default:
			return target, t
		}
		if target.All && (target.Leader || target.IDs != nil) {
			args.fail(t, "`all` already includes every server, so write it alone")
		}
	}
}

// requireServers fails unless readServers returned a valid target.
func requireServers(args arguments, target Target, after lex.Token) {
	isEmpty := target.IDs == nil && !target.Leader && !target.All
	switch {
	case isClientName(after.Lower()):
		failExpectedServer(args, after, "servers, not clients")
	case isEmpty:
		failExpectedServer(args, after, "servers")
	}
}

// failExpectedServer records an error at t, where a server was expected. Malformed names such as "3" or "c0" get a
// specific explanation.
func failExpectedServer(args arguments, t lex.Token, what string) {
	args.endpoint(t, what)
	args.failExpected(t, what)
}

func checkTarget(t Target, run limits) *Error {
	if t.All {
		if t.Leader || len(t.IDs) > 0 {
			return errorAt("all", "`all` already includes every server, so write it alone")
		}
		return nil
	}
	if !t.Leader && len(t.IDs) == 0 {
		return &Error{Want: "expected servers, like `s1`, `leader` or `all`"}
	}
	for i, id := range t.IDs {
		if slices.Contains(t.IDs[:i], id) {
			return errorAtSecond(id.String(), "it is already listed")
		}
		if err := checkEndpoint(Endpoint{Server: id}, run); err != nil {
			return err
		}
	}
	return nil
}

// targetReader returns a parser for an action whose only argument is a Target.
func targetReader(a targeted) func(arguments) action {
	return func(args arguments) action {
		target, after := readTarget(args)
		if after.Kind != lex.End {
			failExpectedServer(args, after, "servers")
		}
		return a.withTarget(target)
	}
}
