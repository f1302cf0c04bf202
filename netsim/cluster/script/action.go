package script

import (
	"fmt"
	"reflect"

	"raftarium/raft"
)

// Action is one change to a run, by a user, a scenario or a schedule. An action is an immutable
// value. String returns its canonical line, which [ParseAction] reads back to an equal action.
type Action interface {
	Verb() string
	String() string
}

// action is implemented by the actions of this package. Each subject has a file, such as
// actions_servers.go, with the types of its actions, their methods, the functions that read them, and their
// entries in the table of verbs. An action gains further abilities through the optional interfaces in this file:
//
//	format               the oldest version of the file format that has the line; firstFormat by default
//	clause               its words in "what if C1 had lost its session"
//	target, withTarget   the servers that it acts on
//	endpoints            the servers and clients that it needs
//	only                 the part of it that remains in a run with fewer of them
//	smaller              its weaker variants
//	resize               its effect on the limits for later steps
type action interface {
	Action
	// check returns the reason why the action does not fit a run, or nil.
	check(run limits) *Error
}

var ownPackage = reflect.TypeFor[limits]().PkgPath()

// ownAction returns a as an action of this package, if it is one. A pointer to an action, or a foreign
// type that embeds one, has the same methods. But no run can carry it out, so it does not count.
func ownAction(a Action) (action, bool) {
	t := reflect.TypeOf(a)
	if t == nil || t.PkgPath() != ownPackage {
		return nil, false
	}
	own, ok := a.(action)
	return own, ok
}

// Check returns an error if an action does not fit a run with these servers, in increasing order,
// and this number of clients. rules has the names of all rules; with nil, rules are not checked.
// The error is an *[Error] without a position.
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
	return &Error{Want: fmt.Sprintf("%T is no action that this language knows", a)}
}

// limits says which servers, clients and rules an action may name at some point of a run.
type limits struct {
	servers     []raft.ID // in increasing order
	clients     int
	rules       []string // nil: any name is valid
	open        bool     // the limits of all runs, not of a certain one
	noErrorText bool     // only the number of further errors matters, not their texts
}

// anyRun has the widest limits. The parser uses them, because it does not know the run yet.
var anyRun = limits{servers: FirstServers(MaxServers), clients: MaxClients, open: true}

// targeted is implemented by actions that have servers as their target.
type targeted interface {
	action
	worded
	target() Target
	// withTarget returns the same action on other servers.
	withTarget(at Target) action
}

// hasEndpoints is implemented by actions that need certain servers and clients. The list is
// empty for an action on all links.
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

// divisible is implemented by actions that have their own way to leave out servers and clients for
// [Only], such as a partition.
type divisible interface {
	action
	only(takesPart func(Endpoint) bool) Action
}

// reducible is implemented by actions that list their own weaker variants for [Smaller].
type reducible interface {
	action
	smaller() []Action
}

// worded is implemented by actions that have a wording of their own.
type worded interface {
	// clause implements [Clause].
	clause() (subject, participle string)
}

// versioned is implemented by actions that format 1 does not have, or not in all their forms.
type versioned interface {
	// format returns the oldest file format that has the action's line.
	format() int
}
