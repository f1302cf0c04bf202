package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/raft"
)

// Actions name the servers and clients that they concern in two ways. An [Endpoint] is one fixed server
// or client, such as "s1" or "c2". A [Target] is a set of servers that may depend on the moment, such as
// "leader" or "all".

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

// endpoint reads a server or a client. The parameter what describes the valid input, for errors.
func (p *parser) endpoint(t token, what string) (Endpoint, *Error) {
	name := t.lower()
	if isName(name) {
		n, err := strconv.ParseUint(name[1:], 10, 16)
		switch {
		case name[0] == 's' && (err != nil || n < 1 || n > MaxServers):
			return Endpoint{}, p.fail(t, serversExist(anyRun))
		case name[0] == 'c' && (err != nil || n < 1 || n > MaxClients):
			return Endpoint{}, p.fail(t, clientsExist(anyRun))
		case name[1] == '0':
			return Endpoint{}, p.fail(t, fmt.Sprintf("that is written `%c%d`", name[0], n))
		case name[0] == 's':
			return Endpoint{Server: raft.ID(n)}, nil
		}
		return Endpoint{Client: kv.ClientID(n)}, nil
	}
	if digits(name) {
		return Endpoint{}, p.fail(t, fmt.Sprintf("names start with a letter: `s%[1]s` is a server and `c%[1]s` a client", shorten(name)))
	}
	return Endpoint{}, p.needs(t, what)
}

// isName reports whether a word has the form of a server's or client's name.
func isName(word string) bool {
	return len(word) >= 2 && (word[0] == 's' || word[0] == 'c') && digits(word[1:])
}

// checkEndpoint returns an error if the run does not have e.
func checkEndpoint(e Endpoint, run limits) *Error {
	switch {
	case e.Server != 0 && e.Client != 0:
		return errorAt(e.Server.String()+" and "+e.Client.String(), "an endpoint is a server or a client")
	case e.Client != 0:
		if int64(e.Client) > int64(run.clients) {
			return errorAt(e.String(), "%s", clientsExist(run))
		}
	case !slices.Contains(run.servers, e.Server):
		return errorAt(e.String(), "%s", serversExist(run))
	}
	return nil
}

// serversExist returns the error text that lists the servers of a run.
func serversExist(run limits) string {
	n := len(run.servers)
	switch {
	case run.open:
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

// clientsExist returns the error text that lists the clients of a run.
func clientsExist(run limits) string {
	switch {
	case run.open:
		return fmt.Sprintf("clients are called c1 to c%d", run.clients)
	case run.clients == 0:
		return "this run has no clients"
	case run.clients == 1:
		return "this run has only the client c1"
	}
	return fmt.Sprintf("this run has the clients c1 to c%d", run.clients)
}

// Target selects servers: by ID, or by their role at the time of the action. IDs and Leader can
// be combined, All cannot. [Target.Resolve] returns the selected servers.
type Target struct {
	IDs    []raft.ID // in the order given
	Leader bool      // the leader of the highest term, if any
	All    bool
}

// String returns the target's words in an action's line: "s1 s2", "leader", "all".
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

// Resolve returns the selected servers of a run without duplicates: the leader first, then the
// others in the order of IDs. leader is [raft.None] if there is none.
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

// target reads servers, "leader" or "all". It also returns the first word after them.
func (p *parser) target() (target Target, after token, err *Error) {
	for {
		t := p.next()
		name := t.lower()
		hasServers := target.IDs != nil || target.Leader || target.All
		switch {
		case name == "leader":
			if target.Leader {
				return target, t, p.fail(t, "the leader is named already")
			}
			target.Leader = true
		case name == "all":
			target.All = true
		case hasServers && (t.kind == tokEnd || !isName(name)):
			return target, t, nil
		default:
			e, err := p.endpoint(t, "servers")
			if err != nil {
				return target, t, err
			}
			if e.Client != 0 {
				return target, t, p.needs(t, "servers, not clients")
			}
			target.IDs = append(target.IDs, e.Server)
		}
		if target.All && (target.Leader || target.IDs != nil) {
			return target, t, p.fail(t, "`all` stands alone: it includes every server")
		}
	}
}

func checkTarget(t Target, run limits) *Error {
	if t.All {
		if t.Leader || len(t.IDs) > 0 {
			return errorAt("all", "`all` stands alone: it includes every server")
		}
		return nil
	}
	if !t.Leader && len(t.IDs) == 0 {
		return &Error{Want: "servers belong here: s1, or leader, or all"}
	}
	for i, id := range t.IDs {
		if slices.Contains(t.IDs[:i], id) {
			return errorAtSecond(id.String(), "it is named already")
		}
		if err := checkEndpoint(Endpoint{Server: id}, run); err != nil {
			return err
		}
	}
	return nil
}

// onServers returns the function that reads the servers of an action, up to the end of the
// line.
func onServers(a targeted) func(*parser) (action, *Error) {
	return func(p *parser) (action, *Error) {
		target, t, err := p.target()
		if err == nil && t.kind != tokEnd {
			_, err = p.endpoint(t, "servers")
		}
		if err != nil {
			return nil, err
		}
		return a.withTarget(target), nil
	}
}
