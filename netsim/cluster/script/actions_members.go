package script

import (
	"slices"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This file defines the membership changes. A server joins as a learner, which gets the log but isn't a voter ("add"),
// and then becomes a voter ("promote"). "demote" and "remove" undo these steps.

var memberVerbs = []VerbInfo{
	{
		Name: "add", Usage: "add SERVER... [joint]",
		Help:     "Add servers to the cluster as learners, which receive the log but don't count towards a majority.",
		Examples: []string{"add s6", "add s6 s7"},
		synonyms: []string{"enlarge", "grow", "learner"},
		read:     readAdd,
	},
	{
		Name: "promote", Usage: "promote SERVER... | all [joint] [force]",
		Help:     "Turn learners into voters once they have caught up. `all` selects every learner, and `force` promotes even those that are behind.",
		Examples: []string{"promote s6", "promote s6 joint", "promote s6 force"},
		synonyms: []string{"upgrade", "voter"},
		read:     membershipReader(func(t Target, joint, force bool) action { return Promote{t, joint, force} }),
	},
	{
		Name: "demote", Usage: "demote SERVER... | leader [joint] [force]",
		Help:     "Turn voters into learners. `force` does so even if too few of the remaining voters reply.",
		Examples: []string{"demote s2", "demote leader", "demote s2 force"},
		synonyms: []string{"downgrade"},
		read:     membershipReader(func(t Target, joint, force bool) action { return Demote{t, joint, force} }),
	},
	{
		Name: "remove", Usage: "remove SERVER... | leader [joint] [force]",
		Help:     "Remove servers from the cluster. They keep running until you crash them. `force` removes them even if too few of the remaining voters reply.",
		Examples: []string{"remove s2", "remove leader", "remove s2 force"},
		synonyms: []string{"delete", "evict", "expel", "leave", "shrink"},
		read:     membershipReader(func(t Target, joint, force bool) action { return Remove{t, joint, force} }),
	},
}

// Add adds servers to the cluster as learners: "add s6 s7". A new server starts with an empty disk, while a former
// member keeps its data. Servers must list explicit IDs.
type Add struct {
	Servers Target
	Joint   bool // use joint consensus even if a single entry would do
}

// Verb returns the first word of the action's line.
func (Add) Verb() string { return "add" }

// String returns the action's line.
func (a Add) String() string { return "add " + a.Servers.String() + optionalWord("joint", a.Joint) }

func (a Add) clause() (string, string) { return a.Servers.subject(), "been added" }

func (a Add) check(limits) *Error {
	if a.Servers.Leader || a.Servers.All {
		return errorAt(a.Servers.String(), "a new server needs an ID: name it, like `add s6`")
	}
	return checkTarget(a.Servers, anyRun)
}

func (a Add) target() Target { return a.Servers }

func (a Add) withTarget(at Target) action { return Add{at, a.Joint} }

// resize adds the new servers. Later steps may name them, even after their removal.
func (a Add) resize(run *limits) {
	for _, id := range a.Servers.IDs {
		if i, known := slices.BinarySearch(run.servers, id); !known {
			run.servers = slices.Insert(run.servers, i, id)
		}
	}
}

// Promote turns learners into voters, provided they have caught up: "promote s6", "promote all", "promote s6 joint".
// Force skips that check: "promote s6 force".
type Promote struct {
	Servers Target
	Joint   bool
	Force   bool
}

// Verb returns the first word of the action's line.
func (Promote) Verb() string { return "promote" }

// String returns the action's line.
func (a Promote) String() string {
	return "promote " + a.Servers.String() + optionalWord("joint", a.Joint) + optionalWord("force", a.Force)
}

func (a Promote) clause() (string, string) { return a.Servers.subject(), "been promoted" }

func (a Promote) check(limits) *Error {
	if a.Servers.Leader {
		return errorAt("leader", "`promote` is for learners, not the leader: name a learner, like `promote s6`, or write `promote all`")
	}
	return checkTarget(a.Servers, anyRun)
}

func (a Promote) target() Target { return a.Servers }

func (a Promote) withTarget(at Target) action { return Promote{at, a.Joint, a.Force} }

// Demote turns voters into learners: "demote s2", "demote leader". A demoted leader steps down
// when the change is committed. Force demotes them even if too few of the remaining voters
// reply: "demote s2 force".
type Demote struct {
	Servers Target
	Joint   bool
	Force   bool
}

// Verb returns the first word of the action's line.
func (Demote) Verb() string { return "demote" }

// String returns the action's line.
func (a Demote) String() string {
	return "demote " + a.Servers.String() + optionalWord("joint", a.Joint) + optionalWord("force", a.Force)
}

func (a Demote) clause() (string, string) { return a.Servers.subject(), "been demoted" }

func (a Demote) check(limits) *Error {
	if a.Servers.All {
		return errorAt("all", "one voter must remain: name the servers to demote, like `demote s1 s2`")
	}
	return checkTarget(a.Servers, anyRun)
}

func (a Demote) target() Target { return a.Servers }

func (a Demote) withTarget(at Target) action { return Demote{at, a.Joint, a.Force} }

// Remove removes servers from the configuration: "remove s2", "remove s1 s2", "remove leader".
// Removed servers run until they are stopped, and then leave. Force removes them even if too
// few of the remaining voters reply: "remove s2 force".
type Remove struct {
	Servers Target
	Joint   bool
	Force   bool
}

// Verb returns the first word of the action's line.
func (Remove) Verb() string { return "remove" }

// String returns the action's line.
func (a Remove) String() string {
	return "remove " + a.Servers.String() + optionalWord("joint", a.Joint) + optionalWord("force", a.Force)
}

func (a Remove) clause() (string, string) { return a.Servers.subject(), "been removed" }

func (a Remove) check(limits) *Error {
	if a.Servers.All {
		return errorAt("all", "one voter must remain: name the servers to remove, like `remove s1 s2`")
	}
	return checkTarget(a.Servers, anyRun)
}

func (a Remove) target() Target { return a.Servers }

func (a Remove) withTarget(at Target) action { return Remove{at, a.Joint, a.Force} }

// readAdd reads servers and an optional "joint".
func readAdd(args arguments) action {
	target, after := readServers(args)
	if name := after.Lower(); isClientName(name) {
		args.fail(after, "`add` adds servers, like `add s6`; to make a client append, write `append "+name+" x hello`")
	}
	requireServers(args, target, after)
	joint, _ := readChangeOptions(args, after, false)
	return Add{target, joint}
}

// membershipReader returns a parser for servers followed by optional "joint" and "force".
func membershipReader(with func(t Target, joint, force bool) action) func(arguments) action {
	return func(args arguments) action {
		target, after := readTarget(args)
		joint, force := readChangeOptions(args, after, true)
		return with(target, joint, force)
	}
}

// readChangeOptions reads the rest of the line, starting with t.
func readChangeOptions(args arguments, t lex.Token, forcible bool) (joint, force bool) {
	for ; t.Kind != lex.End; t = args.next() {
		switch word := t.Lower(); {
		case word == "joint" && !joint:
			joint = true
		case word == "force" && forcible && !force:
			force = true
		case word == "joint", word == "force" && forcible:
			args.fail(t, "that word is already in this line")
		case joint || force:
			args.fail(t, nothingFitsAfter(args.typedBefore(t)))
		case forcible:
			failExpectedServer(args, t, "servers, and optionally `joint` or `force`")
		default:
			failExpectedServer(args, t, "servers, and optionally `joint`")
		}
	}
	return joint, force
}

// optionalWord returns word with a leading space if wanted, and "" otherwise.
func optionalWord(word string, wanted bool) string {
	if wanted {
		return " " + word
	}
	return ""
}
