package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
	"raftarium/raft"
)

// This file defines client operations, such as "put c1 x 1" and "fire 5", and the actions that manage clients and their
// workload.

var clientVerbs = []VerbInfo{
	{
		Name: "append", Usage: "append CLIENT KEY VALUE [via SERVER]",
		Help:     "Make a client append text to a key's value.",
		Examples: []string{"append c1 x hello", `append c1 x "two words"`},
		read:     operationReader(kv.Append),
		style:    spelling.ClientKeyValue,
	},
	{
		Name: "put", Usage: "put CLIENT KEY VALUE [via SERVER]",
		Help:     "Make a client set a key's value.",
		Examples: []string{"put c1 x 1", `put c1 x ""`},
		synonyms: []string{"set", "write"},
		read:     operationReader(kv.Put),
		style:    spelling.ClientKeyValue,
	},
	{
		Name: "get", Usage: "get CLIENT KEY [via SERVER]",
		Help:     "Make a client read a key's value.",
		Examples: []string{"get c1 x"},
		synonyms: []string{"read"},
		read:     operationReader(kv.Get),
		style:    spelling.ClientKey,
	},
	{
		Name: "cas", Usage: "cas CLIENT KEY OLD NEW [via SERVER]",
		Help:     `Make a client set a key to NEW if its value is OLD (compare-and-swap). A missing key has the value "".`,
		Examples: []string{`cas c1 lock "" c1`, "cas c1 x 1 2"},
		synonyms: []string{"swap", "compare-and-swap"},
		read:     operationReader(kv.CompareAndSwap),
		style:    spelling.ClientKeyValues,
	},
	{
		Name: "fire", Usage: "fire N [KEY [from TOKEN]]",
		Help:     "Make N clients append to a key (\"x\" by default) at the same instant. They append numbers, or successive letters (A to Z, Aa, Ab) if you add `from`.",
		Examples: []string{"fire 5", "fire 5 y", "fire 5 x from A"},
		read:     readFire,
		style:    spelling.CountAndKey,
	},
	{
		Name: "load", Usage: "load " + strings.Join(WorkloadNames, "|") + " [KEYS]",
		Help:     "Set the workload of idle clients, and its number of keys.",
		Examples: []string{"load mixed 16", "load append 1", "load none"},
		synonyms: []string{"workload"},
		read:     readLoad,
	},
	{
		Name: "clients", Usage: "clients N",
		Help:     "Change the number of clients.",
		Examples: []string{"clients 7"},
		read:     readClients,
	},
	{
		Name: "expire", Usage: "expire CLIENT",
		Help:     "Make the leader propose ending a client's session. This needs the `sessions` setting.",
		Examples: []string{"expire c1"},
		synonyms: []string{"forget", "logout"},
		read:     readExpire,
	},
}

// Do starts a client operation: "append c1 x hello", "put c1 x 1", "get c1 x", "cas c1 x 1 2". A busy client queues it.
type Do struct {
	Client kv.ClientID
	Op     kv.Op
	// Via, if not None, makes the client send a single request to that server: "append c1 x a via s7". If it times out
	// or is refused, the client gives up and the outcome remains unknown.
	Via raft.ID
}

// Verb returns "append", "put", "get" or "cas".
func (a Do) Verb() string { return a.Op.Kind.String() }

// String returns the action's line, with quotes around the key and the value if necessary.
func (a Do) String() string {
	s := a.Op.Kind.String() + " " + a.Client.String() + " " + quoteIfNeeded(a.Op.Key)
	if a.Op.Kind == kv.CompareAndSwap {
		s += " " + quoteIfNeeded(a.Op.Old)
	}
	if a.Op.Kind != kv.Get {
		s += " " + quoteIfNeeded(a.Op.Value)
	}
	if a.Via != raft.None {
		s += " via " + a.Via.String()
	}
	return s
}

func (a Do) format() int {
	if a.Op.Kind == kv.CompareAndSwap {
		return formatWithCAS
	}
	if a.Via != raft.None {
		return formatWithFacts // which also added "via"
	}
	return firstFormat
}

func (a Do) clause() (subject, participle string) {
	participle = "sent " + string(words.Escape(Visible).AppendOperation(nil, &a.Op))
	if a.Via != raft.None {
		participle += " via " + a.Via.String()
	}
	return words.Upper(a.Client), participle
}

func (a Do) check(run limits) *Error {
	if a.Op.Kind != kv.Get && !a.Op.Kind.Writes() {
		return &Error{Want: "an operation must be get, put, append or cas, not " + a.Op.Kind.String()}
	}
	if a.Op.Kind != kv.CompareAndSwap && a.Op.Old != "" {
		return errorAt(a.Op.Old, "only a cas has an old value")
	}
	if a.Op.Kind == kv.Get && a.Op.Value != "" {
		return errorAt(a.Op.Value, "a get has no value")
	}
	if err := checkEndpoint(Endpoint{Client: a.Client}, run); err != nil || a.Via == raft.None {
		return err
	}
	return checkEndpoint(Endpoint{Server: a.Via}, run)
}

func (a Do) endpoints() []Endpoint {
	if a.Via != raft.None {
		return []Endpoint{{Client: a.Client}, {Server: a.Via}}
	}
	return []Endpoint{{Client: a.Client}}
}

// Fire makes N clients append distinct values to Key simultaneously: "fire 5 x". The key defaults to "x".
type Fire struct {
	N   int
	Key string
	// From is the first client's [Token]: "fire 3 x from D" appends D, E and F. If it's empty, the run generates
	// numeric values.
	From string
}

// Token returns the value for the given zero-based client, or "" if From is empty.
func (a Fire) Token(client int) string {
	if a.From == "" {
		return ""
	}
	return Token(tokenNumber(a.From) + client)
}

const wantToken = "`from` takes a capital letter followed by up to five lowercase letters, like `fire 5 x from A`"

// Verb returns the first word of the action's line.
func (Fire) Verb() string { return "fire" }

// String returns the action's line.
func (a Fire) String() string {
	line := "fire " + strconv.Itoa(a.N) + " " + quoteIfNeeded(a.Key)
	if a.From != "" {
		line += " from " + a.From
	}
	return line
}

func (a Fire) format() int {
	if a.From != "" {
		return formatWithLogs // which also added "from"
	}
	return firstFormat
}

func (Fire) clause() (subject, participle string) { return "the clients", "appended" }

func (a Fire) check(run limits) *Error {
	if a.N < 1 {
		return errorAt(fmt.Sprint(a.N), "`fire` needs at least 1 client")
	}
	if a.N > run.clients {
		return errorAt(fmt.Sprint(a.N), "%s", describeClients(run))
	}
	if a.From != "" && tokenNumber(a.From) == 0 {
		return errorAt(a.From, wantToken)
	}
	return nil
}

// only reduces N to the number of participating clients, or returns nil if there are none.
func (a Fire) only(takesPart func(Endpoint) bool) Action {
	n := 0
	for i := range a.N {
		if takesPart(Endpoint{Client: kv.ClientID(i + 1)}) {
			n++
		}
	}
	a.N = n
	if n == 0 {
		return nil
	}
	return a
}

// readFire reads "5 x" or "5 x from A".
func readFire(args arguments) action {
	f := Fire{N: args.number(1, MaxClients), Key: "x"}
	switch t := args.next(); t.Kind {
	case lex.Bar, lex.Arrow:
		args.fail(t, "a key that contains `|` or `->` must be in quotes, like \"a|b\"")
	case lex.Word, lex.Quoted:
		f.Key = t.Text
	}

	if args.accept("from") {
		t := args.next()
		if tokenNumber(t.Text) == 0 {
			args.fail(t, wantToken)
		}
		f.From = t.Text
	}
	return f
}

// Load sets the workload that idle clients run, and how many keys it uses: "load mixed 16", "load append 1", "load
// none". If Keys is 0, the number of keys does not change.
type Load struct {
	Workload Workload
	Keys     int
}

// Verb returns the first word of the action's line.
func (Load) Verb() string { return "load" }

// String returns the action's line.
func (a Load) String() string {
	if a.Keys == 0 {
		return "load " + string(a.Workload)
	}
	return "load " + string(a.Workload) + " " + strconv.Itoa(a.Keys)
}

func (a Load) check(limits) *Error {
	if !slices.Contains(WorkloadNames, string(a.Workload)) {
		return errorAt(string(a.Workload), "a workload is %s", QuoteNames(WorkloadNames, "or"))
	}
	if a.Keys < 0 || a.Keys > MaxKeys {
		return errorAt(fmt.Sprint(a.Keys), "a workload must use 1 to %d keys", MaxKeys)
	}
	return nil
}

// readLoad reads "mixed" or "mixed 16".
func readLoad(args arguments) action {
	a := Load{Workload: readWorkload(args)}
	if args.peek().Kind != lex.End {
		a.Keys = args.number(1, MaxKeys)
	}
	return a
}

func readWorkload(args arguments) Workload {
	t := args.next()
	w := Workload(t.Lower())
	if !slices.Contains(WorkloadNames, string(w)) {
		args.failExpected(t, QuoteNames(WorkloadNames, "or"))
	}
	return w
}

// Clients sets the number of clients: "clients 7".
type Clients struct{ N int }

// Verb returns the first word of the action's line.
func (Clients) Verb() string { return "clients" }

// String returns the action's line.
func (a Clients) String() string { return "clients " + strconv.Itoa(a.N) }

func (a Clients) check(limits) *Error { return checkCount("clients", a.N, 0, MaxClients) }

func (a Clients) resize(run *limits) { run.clients = a.N }

func readClients(args arguments) action { return Clients{args.number(0, MaxClients)} }

// Expire makes the leader propose ending a client's session: "expire c1".
type Expire struct{ Client kv.ClientID }

// Verb returns the first word of the action's line.
func (Expire) Verb() string { return "expire" }

// String returns the action's line.
func (a Expire) String() string { return "expire " + a.Client.String() }

func (a Expire) clause() (subject, participle string) {
	return words.Upper(a.Client), "lost its session"
}

func (a Expire) check(run limits) *Error { return checkEndpoint(Endpoint{Client: a.Client}, run) }

func (a Expire) endpoints() []Endpoint { return []Endpoint{{Client: a.Client}} }

// readExpire reads "c1".
func readExpire(args arguments) action {
	e := args.endpoint(args.next(), "the client whose session should end")
	if e.Server != raft.None {
		args.failAtWord(errorAt(e.String(), "only a client has a session, %s", args.verb.likeExamples()))
	}
	return Expire{e.Client}
}
