package script

import (
	"reflect"
	"slices"

	"raftarium/raft"
)

// This file lets other packages query an action without switching on its type. TestEveryVerbDoesWhatItsTraitsSay in
// package cluster checks the answers against each action's actual effect.

// Traits are the changes that an action can make to servers and links.
type Traits struct {
	Crashes  bool // stops running servers, losing their volatile state
	Restarts bool // restarts servers from their disks
	Cuts     bool // cuts links
	Mends    bool // restores cut links
	Divides  bool // splits a healthy network into disconnected groups
}

// TraitsOf returns a's traits. A [When] has none, so unwrap it with [Final] first.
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

// ServersOf returns the target of an action whose only arguments are servers, such as "crash leader" or "transfer s3".
// For other actions, it returns the zero Target, which selects no server.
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

// Clause returns the subject and the past participle that describe an action, as in "what if S1 had crashed". If the
// action has no special wording, the subject is its quoted line.
func Clause(a Action) (subject, participle string) {
	if a, ok := a.(describable); ok {
		return a.clause()
	}
	return `"` + Concealed(a) + `"`, "happened"
}
