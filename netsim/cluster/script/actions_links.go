package script

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
	"raftarium/raft"
)

// This file defines the actions that change who can reach whom. "cut" and "mend" name a single link, while "partition",
// "isolate", "bridge" and "heal" change many links at once.

var linkVerbs = []VerbInfo{
	{
		Name: "partition", Usage: "partition ENDPOINT... | ENDPOINT...",
		Help:     "Cut all links between groups of servers. Any servers that you don't name form one more group.",
		Examples: []string{"partition s1 s2 | s3 s4 s5", "partition s1"},
		synonyms: []string{"split", "slice"},
		read:     readPartition,
		traits:   Traits{Cuts: true, Mends: true, Divides: true},
		style:    spelling.Groups,
	},
	{
		Name: "isolate", Usage: "isolate SERVER... | leader",
		Help:     "Cut a group of servers off from all other servers.",
		Examples: []string{"isolate s1 s2", "isolate leader"},
		synonyms: []string{"disconnect"},
		read:     targetReader(Isolate{}),
		traits:   Traits{Cuts: true, Divides: true},
	},
	{
		Name: "bridge", Usage: "bridge SERVER",
		Help:     "Split the other servers into two halves. Only this server can reach both halves.",
		Examples: []string{"bridge s3"},
		read:     readBridge,
		traits:   Traits{Cuts: true, Mends: true},
	},
	{
		Name: "cut", Usage: "cut FROM [->] TO",
		Help:     "Cut the link between two servers, or a client and a server. With ->, cut only that direction.",
		Examples: []string{"cut s1 s2", "cut s1 -> s2", "cut c1 s2"},
		synonyms: []string{"break", "sever", "unlink"},
		read:     readCut,
		traits:   Traits{Cuts: true},
	},
	{
		Name: "mend", Usage: "mend FROM [->] TO",
		Help:     "Repair a link that was cut. With ->, repair only that direction.",
		Examples: []string{"mend s1 s2", "mend s1 -> s2"},
		synonyms: []string{"connect", "reconnect", "join", "uncut"},
		read:     readMend,
		traits:   Traits{Mends: true},
	},
	{
		Name: "heal", Usage: "heal",
		Help:     "Repair every link.",
		Examples: []string{"heal"},
		synonyms: []string{"repair", "fix", "unite"},
		read:     func(arguments) action { return Heal{} },
		traits:   Traits{Mends: true},
	},
}

// Partition cuts all links between servers in different groups, and restores the links within each group: "partition s1
// s2 | s3 s4 s5". Unlisted servers form one more group. A listed client can only reach the servers in its group, while
// other clients are unaffected.
type Partition struct{ Groups [][]Endpoint }

// Verb returns the first word of the action's line.
func (Partition) Verb() string { return "partition" }

// String returns the action's line.
func (a Partition) String() string {
	var b strings.Builder
	b.WriteString("partition")
	for i, group := range a.Groups {
		if i > 0 {
			b.WriteString(" |")
		}
		for _, e := range group {
			b.WriteByte(' ')
			b.WriteString(e.String())
		}
	}
	return b.String()
}

// GroupOf returns the index of e's group, or -1 if the partition doesn't name e.
func (a Partition) GroupOf(e Endpoint) int {
	return slices.IndexFunc(a.Groups, func(group []Endpoint) bool { return slices.Contains(group, e) })
}

func (Partition) clause() (string, string) { return "the network", "been partitioned" }

func (a Partition) check(run limits) *Error {
	if len(a.Groups) == 0 {
		return &Error{Want: "`partition` takes at least one group, " + lookup(verbs, "partition").likeExamples()}
	}
	seen := make(map[Endpoint]bool)
	for _, group := range a.Groups {
		if len(group) == 0 {
			return &Error{Want: "each group in a partition needs at least one server or client"}
		}
		for _, e := range group {
			if seen[e] {
				return errorAtSecond(e.String(), "it is already in a group: name each server or client only once")
			}
			seen[e] = true
			if err := checkEndpoint(e, run); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a Partition) only(takesPart func(Endpoint) bool) Action {
	var groups [][]Endpoint
	for _, g := range a.Groups {
		g = slices.DeleteFunc(slices.Clone(g), func(e Endpoint) bool { return !takesPart(e) })
		if len(g) > 0 {
			groups = append(groups, g)
		}
	}
	if len(groups) == 0 {
		return nil
	}
	return Partition{groups}
}

// smaller removes one client at a time. If there are none it removes the last group, since unlisted servers form a
// group anyway.
func (a Partition) smaller() (list []Action) {
	hasClients := false
	for g := range a.Groups {
		for i, e := range a.Groups[g] {
			if e.Client == 0 {
				continue
			}
			hasClients = true
			groups := slices.Clone(a.Groups)
			groups[g] = slices.Delete(slices.Clone(groups[g]), i, i+1)
			if len(groups[g]) > 0 {
				list = append(list, Partition{groups})
			}
		}
	}
	if n := len(a.Groups); n > 1 && !hasClients {
		list = append(list, Partition{a.Groups[:n-1]})
	}
	return list
}

// readPartition reads "s1 s2 | s3 s4 s5".
func readPartition(args arguments) action {
	var a Partition
	var group []Endpoint
	for {
		switch t := args.next(); {
		case t.Kind == lex.Bar || t.Kind == lex.End:
			if len(group) == 0 {
				args.failExpected(t, "groups of servers with `|` between them")
			}
			a.Groups = append(a.Groups, group)
			if t.Kind == lex.End {
				return a
			}
			group = nil
		case t.Lower() == "leader":
			args.fail(t, "a partition needs server names; to cut off the leader, write `isolate leader`")
		default:
			group = append(group, args.endpoint(t, "servers, and optionally clients"))
		}
	}
}

// Isolate separates a group of servers from all other servers: "isolate s1 s2",
// "isolate leader".
type Isolate struct{ Servers Target }

// Verb returns the first word of the action's line.
func (Isolate) Verb() string { return "isolate" }

// String returns the action's line.
func (a Isolate) String() string { return "isolate " + a.Servers.String() }

func (a Isolate) clause() (string, string) { return a.Servers.subject(), "been cut off" }

func (a Isolate) check(run limits) *Error {
	if a.Servers.All {
		return errorAt("all", "at least one server must stay outside the isolated group; `partition s1 | s2 | s3` separates them all")
	}
	return checkTarget(a.Servers, run)
}

func (a Isolate) target() Target { return a.Servers }

func (Isolate) withTarget(at Target) action { return Isolate{at} }

// Bridge splits the other servers, in order, into two halves that are connected only through this server: "bridge s3".
type Bridge struct{ Server raft.ID }

// Verb returns the first word of the action's line.
func (Bridge) Verb() string { return "bridge" }

// String returns the action's line.
func (a Bridge) String() string { return "bridge " + a.Server.String() }

func (a Bridge) clause() (string, string) { return words.Name(a.Server), "been the only bridge" }

func (a Bridge) check(run limits) *Error {
	if len(run.servers) < 3 {
		return errorAt(a.Server.String(), "a bridge needs at least 3 servers, and this run has %d", len(run.servers))
	}
	return checkEndpoint(Endpoint{Server: a.Server}, run)
}

func (a Bridge) endpoints() []Endpoint { return []Endpoint{{Server: a.Server}} }

// readBridge reads "s3".
func readBridge(args arguments) action {
	e := args.endpoint(args.next(), "a server")
	if e.Client != 0 {
		args.failAtWord(errorAt(e.String(), "only a server can be a bridge, %s", args.verb.likeExamples()))
	}
	return Bridge{e.Server}
}

// Cut cuts the link between two endpoints: "cut s1 s2", "cut c1 s2". With OneWay, it cuts only
// the direction from From to To: "cut s1 -> s2".
type Cut struct {
	From, To Endpoint
	OneWay   bool
}

// Verb returns the first word of the action's line.
func (Cut) Verb() string { return "cut" }

// String returns the action's line.
func (a Cut) String() string { return "cut " + linkString(a.From, a.To, a.OneWay) }

func (a Cut) clause() (string, string) { return linkSubject(a.From, a.To, a.OneWay), "been cut" }

func (a Cut) check(run limits) *Error { return checkLink(a.From, a.To, run) }

func (a Cut) endpoints() []Endpoint { return []Endpoint{a.From, a.To} }

func readCut(args arguments) action {
	from, to, oneWay := readLink(args)
	return Cut{from, to, oneWay}
}

// Mend undoes Cut: "mend s1 s2", "mend s1 -> s2".
type Mend struct {
	From, To Endpoint
	OneWay   bool
}

// Verb returns the first word of the action's line.
func (Mend) Verb() string { return "mend" }

// String returns the action's line.
func (a Mend) String() string { return "mend " + linkString(a.From, a.To, a.OneWay) }

func (a Mend) clause() (string, string) { return linkSubject(a.From, a.To, a.OneWay), "healed" }

func (a Mend) check(run limits) *Error { return checkLink(a.From, a.To, run) }

func (a Mend) endpoints() []Endpoint { return []Endpoint{a.From, a.To} }

func readMend(args arguments) action {
	from, to, oneWay := readLink(args)
	return Mend{from, to, oneWay}
}

// Heal restores every link: "heal".
type Heal struct{}

// Verb returns the first word of the action's line.
func (Heal) Verb() string { return "heal" }

// String returns the action's line.
func (Heal) String() string { return "heal" }

func (Heal) clause() (string, string) { return "the network", "healed" }

func (Heal) check(limits) *Error { return nil }

// readLink reads "s1 s2" or "s1 -> s2".
func readLink(args arguments) (from, to Endpoint, oneWay bool) {
	const what = "the two ends of a link"
	from = args.endpoint(args.next(), what)
	t := args.next()
	oneWay = t.Kind == lex.Arrow
	if oneWay {
		t = args.next()
	}
	return from, args.endpoint(t, what), oneWay
}

func checkLink(from, to Endpoint, run limits) *Error {
	if err := checkEndpoint(from, run); err != nil {
		return err
	}
	if from == to {
		return errorAtSecond(to.String(), "the two ends of a link must be different")
	}
	if err := checkEndpoint(to, run); err != nil {
		return err
	}
	if from.Client != 0 && to.Client != 0 {
		return errorAt(to.String(), "clients have no links to each other: one end must be a server")
	}
	return nil
}

func linkString(from, to Endpoint, oneWay bool) string {
	if oneWay {
		return from.String() + " -> " + to.String()
	}
	return from.String() + " " + to.String()
}

// linkSubject formats a link for a sentence: "the link S1 -> S2".
func linkSubject(from, to Endpoint, oneWay bool) string {
	if oneWay {
		return "the link " + words.Upper(from) + " -> " + words.Upper(to)
	}
	return "the link " + words.Upper(from) + " " + words.Upper(to)
}
