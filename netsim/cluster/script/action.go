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

// action is implemented by the actions of this package. The file of each subject, such as
// servers.go, has their types, methods and lines in the table of verbs.
type action interface {
	Action
	// check returns the reason why the action does not fit a run, or nil.
	check(run limits) *Error
}

var ownPackage = reflect.TypeFor[limits]().PkgPath()

// known returns an action of this package. Pointers to actions, and types that embed one,
// have the same methods, but no run can carry them out.
func known(a Action) (action, bool) {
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
	if a, ok := known(a); ok {
		return a.check(run)
	}
	return &Error{Want: fmt.Sprintf("%T is no action that this language knows", a)}
}

// limits has the valid arguments of an action in a run.
type limits struct {
	servers []raft.ID // in increasing order
	clients int
	rules   []string // nil: any name is valid
	open    bool     // the limits of all runs, not of a certain one
	full    bool     // only the number of further errors matters, not their texts
}

var anyRun = limits{servers: FirstServers(MaxServers), clients: MaxClients, open: true}

// aimed is implemented by actions that have servers as their target.
type aimed interface {
	action
	worded
	target() Target
	// aim returns the same action on other servers.
	aim(at Target) action
}

// linked is implemented by actions that need certain servers and clients. The list is
// empty for an action on all links.
type linked interface {
	action
	ends() []Endpoint
}

// resizing is implemented by actions that change the servers or clients that later steps can
// name.
type resizing interface {
	action
	resize(run *limits)
}
