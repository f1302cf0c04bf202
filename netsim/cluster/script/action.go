package script

import (
	"fmt"
	"reflect"

	"raftarium/raft"
)

// Action is one change to a run, made by a user, a scenario or a schedule. Actions are immutable values. String returns
// the canonical line, which round-trips through [ParseAction].
type Action interface {
	Verb() string
	String() string
}

// action is implemented by every Action in this package. Each topic has a file, such as actions_servers.go, containing
// its action types, their parsers and their verb table entries. An action can also implement the optional interfaces in
// this file:
//
//	format               the oldest file format that supports it (firstFormat by default)
//	clause               its wording in "what if C1 had lost its session"
//	target, withTarget   the servers that it acts on
//	endpoints            the servers and clients that it needs
//	only                 what remains of it in a run with fewer endpoints
//	smaller              its weaker variants
//	resize               its effect on the limits for later steps
type action interface {
	Action
	// check returns an error if the action isn't valid for the run.
	check(run limits) *Error
}

var ownPackage = reflect.TypeFor[limits]().PkgPath()

// ownAction converts a to an action if its concrete type belongs to this package. Pointers to actions and foreign types
// that embed one have the right methods too, but are rejected because a run can't execute them.
func ownAction(a Action) (action, bool) {
	t := reflect.TypeOf(a)
	if t == nil || t.PkgPath() != ownPackage {
		return nil, false
	}
	own, ok := a.(action)
	return own, ok
}

// Check validates a for a run with the given servers, which must be sorted, and number of clients. rules lists the
// valid rule names, or is nil to allow any. The error is an *[Error] without a position.
func Check(a Action, servers []raft.ID, clients int, rules []string) error {
	if err := check(a, limits{servers: servers, clients: clients, rules: rules}); err != nil {
		return err
	}
	return nil
}

func check(a Action, run limits) *Error {
	if a, ok := ownAction(a); ok {
		return a.check(run)
	}
	return &Error{Want: fmt.Sprintf("%T is not an action of the scenario language", a)}
}

// limits specifies which servers, clients and rules an action may name at a given point in a run.
type limits struct {
	servers     []raft.ID // sorted
	clients     int
	rules       []string // nil allows any name
	global      bool     // these are the global limits rather than a particular run's
	noErrorText bool     // errors are only being counted, so skip their messages
}

// anyRun holds the widest limits. The parser uses them, because it does not know the run yet.
var anyRun = limits{servers: FirstServers(MaxServers), clients: MaxClients, global: true}

// targeted is implemented by actions that take a Target.
type targeted interface {
	action
	target() Target
	// withTarget returns a copy of the action with a different target.
	withTarget(at Target) action
}

// hasEndpoints is implemented by actions that need specific servers and clients. The list is empty for an action on all
// links.
type hasEndpoints interface {
	action
	endpoints() []Endpoint
}

// resizing is implemented by actions that change the servers or clients that later steps can
// name.
type resizing interface {
	action
	resize(run *limits)
}

// filterable is implemented by actions, such as Partition, that need custom logic for [Only].
type filterable interface {
	action
	only(takesPart func(Endpoint) bool) Action
}

// reducible is implemented by actions that list their own weaker variants for [Smaller].
type reducible interface {
	action
	smaller() []Action
}

// describable is implemented by actions that can describe themselves in prose.
type describable interface {
	// clause implements [Clause].
	clause() (subject, participle string)
}

// versioned is implemented by actions that may need a format newer than 1.
type versioned interface {
	// format returns the oldest file format that supports the action.
	format() int
}
