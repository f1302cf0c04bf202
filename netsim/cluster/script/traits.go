package script

import (
	"reflect"
	"slices"

	"raftarium/raft"
)

// This file answers the questions that other packages have about an action, so that they need no
// list of its types. TestEveryVerbDoesWhatItsTraitsSay in package cluster compares the answers with
// the effect of each action.

// Traits are the changes that an action can make to servers and links.
type Traits struct {
	Crashes  bool // it stops running servers, which lose their memory
	Restarts bool // it starts servers again from their disks
	Cuts     bool // it cuts links
	Mends    bool // it restores links that are cut
	Divides  bool // it divides the servers of a healthy network into sides that have no link between them
}

// TraitsOf returns the traits of an action. A [When] has none; ask for those of its [Final] action.
func TraitsOf(a Action) Traits {
	if v := lookup(verbs, a.Verb()); v != nil {
		return v.traits
	}
	return Traits{}
}

// Crashes reports whether an action crashes or restarts servers.
func Crashes(a Action) bool {
	t := TraitsOf(Final(a))
	return t.Crashes || t.Restarts
}

// ServersOf returns the servers of an action that has no other arguments, such as "crash leader" or
// "transfer s3". For other actions, it returns the zero Target, which selects no server.
func ServersOf(a Action) Target {
	own, ok := ownAction(a)
	if !ok || reflect.TypeOf(a).NumField() != 1 {
		return Target{}
	}
	if own, ok := own.(targeted); ok {
		return own.target()
	}
	if own, ok := own.(hasEndpoints); ok && reflect.TypeOf(a).Field(0).Type == reflect.TypeFor[raft.ID]() {
		return Target{IDs: []raft.ID{own.endpoints()[0].Server}}
	}
	return Target{}
}

// EndpointsOf returns the servers and clients that an action names outside a [Target], such as the
// ends of a link.
func EndpointsOf(a Action) []Endpoint {
	own, _ := ownAction(a)
	switch own := own.(type) {
	case Partition:
		return slices.Concat(own.Groups...)
	case hasEndpoints:
		return own.endpoints()
	}
	return nil
}

// Clause returns the subject and the past participle that describe an action, as in "what if S1 had
// crashed". An action without a wording of its own has its line as the subject.
func Clause(a Action) (subject, participle string) {
	if a, ok := a.(worded); ok {
		return a.clause()
	}
	return lineClause(a)
}

// lineClause returns the clause that quotes an action's line.
func lineClause(a Action) (subject, participle string) {
	return `"` + Concealed(a) + `"`, "happened"
}
