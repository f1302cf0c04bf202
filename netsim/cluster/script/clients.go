package script

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/raft"
)

// This file has the actions of clients, such as "put c1 x 1" and "fire 5", and those that change the
// clients and their workload. Each action has a type and an entry in clientVerbs. The entry's read parses the
// standard form of the arguments, and its optional standard rewrites other spellings into that form.
//
// Each type has Verb, String, and check, which compares it with the limits of a run. The others are optional:
//
//	format      the oldest version of the file format that has the line; firstFormat by default
//	clause      its words in "what if C1 had lost its session"
//	endpoints   the servers and clients that it needs
//	only        the part of it that remains in a run with fewer of them
//	resize      its effect on the limits for later steps

// clientVerbs are the operations of clients and the actions on clients.
var clientVerbs = []VerbInfo{
	{
		Name: "append", Usage: "append CLIENT KEY VALUE [via SERVER]",
		Help:     "Have a client append a value to a key's value.",
		Examples: []string{"append c1 x hello", `append c1 x "two words"`},
		read:     operationReader(kv.Append),
		standard: operationRewriter(keyAndValue),
	},
	{
		Name: "put", Usage: "put CLIENT KEY VALUE [via SERVER]",
		Help:     "Have a client set a key's value.",
		Examples: []string{"put c1 x 1", `put c1 x ""`},
		synonyms: []string{"set", "write"},
		read:     operationReader(kv.Put),
		standard: operationRewriter(keyAndValue),
	},
	{
		Name: "get", Usage: "get CLIENT KEY [via SERVER]",
		Help:     "Have a client read a key's value.",
		Examples: []string{"get c1 x"},
		synonyms: []string{"read"},
		read:     operationReader(kv.Get),
		standard: operationRewriter(keyOnly),
	},
	{
		Name: "cas", Usage: "cas CLIENT KEY OLD NEW [via SERVER]",
		Help:     `Have a client set a key's value to NEW if it is OLD (compare-and-swap). A missing key has the value "".`,
		Examples: []string{`cas c1 lock "" c1`, "cas c1 x 1 2"},
		synonyms: []string{"swap", "compare-and-swap"},
		read:     operationReader(kv.CompareAndSwap),
		standard: operationRewriter(keyAndTwoValues),
	},
	{
		Name: "fire", Usage: "fire N [KEY [from TOKEN]]",
		Help:     `Have N clients append to a key ("x" if none is given) at the same instant: numbers, or successive tokens (A to Z, Aa, Ab).`,
		Examples: []string{"fire 5", "fire 5 y", "fire 5 x from A"},
		read:     (*parser).fire,
		standard: (*standardizer).rewriteFire,
	},
	{
		Name: "load", Usage: "load append|mixed|none [KEYS]",
		Help:     "Set the workload of idle clients, and its number of keys.",
		Examples: []string{"load mixed 16", "load append 1", "load none"},
		synonyms: []string{"workload"},
		read:     (*parser).load,
	},
	{
		Name: "clients", Usage: "clients N",
		Help:     "Change the number of clients.",
		Examples: []string{"clients 7"},
		read:     (*parser).clients,
	},
	{
		Name: "expire", Usage: "expire CLIENT",
		Help:     "Have the leader propose that a client's session ends; for runs with `sessions`.",
		Examples: []string{"expire c1"},
		synonyms: []string{"forget", "logout"},
		read:     (*parser).expire,
	},
}

// Do starts an operation of a client: "append c1 x hello", "put c1 x 1", "get c1 x",
// "cas c1 x 1 2". A busy client queues it.
type Do struct {
	Client kv.ClientID
	Op     kv.Op
	// Via, unless it is None, receives the only request: "append c1 x a via s7". After a timeout
	// or a refusal the client gives up, and the outcome stays open.
	Via raft.ID
}

// Verb returns "append", "put", "get" or "cas".
func (a Do) Verb() string { return a.Op.Kind.String() }

// String returns the action's line, with quotes around the key and the value if necessary.
func (a Do) String() string {
	s := a.Op.Kind.String() + " " + a.Client.String() + " " + word(a.Op.Key)
	if a.Op.Kind == kv.CompareAndSwap {
		s += " " + word(a.Op.Old)
	}
	if a.Op.Kind != kv.Get {
		s += " " + word(a.Op.Value)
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
		return &Error{Want: "an operation is one of get, put, append and cas, not " + a.Op.Kind.String()}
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

// Fire starts Appends of N clients to Key at the same time, with different values: "fire 5 x".
// "fire 5" uses the key "x".
type Fire struct {
	N   int
	Key string
	// From is the [Token] of the first client: "fire 3 x from D" appends D, E and F. Without it,
	// the values are numbers that the run chooses.
	From string
}

// Token returns the value of a client, counted from 0, or "" if From is empty.
func (a Fire) Token(client int) string {
	if a.From == "" {
		return ""
	}
	return Token(tokenNumber(a.From) + client)
}

const wantToken = "`from` takes a capital letter and up to five small ones, like `fire 5 x from A`"

// Verb returns the first word of the action's line.
func (Fire) Verb() string { return "fire" }

// String returns the action's line.
func (a Fire) String() string {
	line := "fire " + strconv.Itoa(a.N) + " " + word(a.Key)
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
		return errorAt(fmt.Sprint(a.N), "at least 1 client has to fire")
	}
	if a.N > run.clients {
		return errorAt(fmt.Sprint(a.N), "%s", clientsExist(run))
	}
	if a.From != "" && tokenNumber(a.From) == 0 {
		return errorAt(a.From, wantToken)
	}
	return nil
}

// only reduces N to the number of the clients that take part, or returns nil if none does.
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

// fire reads "5 x" or "5 x from A".
func (p *parser) fire() (action, *Error) {
	n, err := p.number(1, MaxClients)
	if err != nil {
		return nil, err
	}

	f := Fire{N: n, Key: "x"}
	switch t := p.next(); t.kind {
	case tokBar, tokArrow:
		return nil, p.fail(t, "a key with `|` or `->` in it is written in quotes, like \"a|b\"")
	case tokWord, tokQuoted:
		f.Key = t.text
	}

	if _, ok := p.optional(tokWord, "from"); ok {
		t := p.next()
		if tokenNumber(t.text) == 0 {
			return nil, p.fail(t, wantToken)
		}
		f.From = t.text
	}
	return f, nil
}

// rewriteFire rewrites the number of clients, and copies the key as it was typed.
func (s *standardizer) rewriteFire(list []piece) *Error {
	if !isNumberAt(list, 0) {
		return s.rewriteWords(list)
	}

	count := list[0]
	rest := s.typedFrom(count.end) // the typed characters after the number
	switch {
	case len(rest) == 1 && startsWithAny(rest, ".x×"): // "fire 5." and "fire 5x" have no key
		rest = nil
	case startsWithAny(rest, ",;"): // "fire 5, y"
		rest = rest[1:]
	case len(rest) > 0 && !isGap(rest[0].r): // "fire 3-5" is not a number and a key
		return s.leaveToParser(list)
	}
	s.writeWord(count.text, count.at)
	return s.rewriteTexts(rest, keyOnly)
}

// Load sets the workload of idle clients and its number of keys: "load mixed 16",
// "load append 1", "load none". If Keys is 0, the number of keys does not change.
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
	if !slices.Contains(workloads, a.Workload) {
		return errorAt(string(a.Workload), "a workload is `append`, `mixed` or `none`")
	}
	if a.Keys < 0 || a.Keys > MaxKeys {
		return errorAt(fmt.Sprint(a.Keys), "a load goes over 1 to %d keys", MaxKeys)
	}
	return nil
}

// load reads "mixed 16".
func (p *parser) load() (action, *Error) {
	workload, err := p.workload()
	if ahead := p.lexer; err != nil || ahead.next().kind == tokEnd {
		return Load{Workload: workload}, err
	}
	keys, err := p.number(1, MaxKeys)
	return Load{workload, keys}, err
}

// Clients sets the number of clients: "clients 7".
type Clients struct{ N int }

// Verb returns the first word of the action's line.
func (Clients) Verb() string { return "clients" }

// String returns the action's line.
func (a Clients) String() string { return "clients " + strconv.Itoa(a.N) }

func (a Clients) check(limits) *Error { return checkCount("clients", a.N, 0, MaxClients) }

func (a Clients) resize(run *limits) { run.clients = a.N }

func (p *parser) clients() (action, *Error) {
	n, err := p.number(0, MaxClients)
	return Clients{n}, err
}

// Expire makes the leader propose the end of a client's session: "expire c1".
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

// expire reads "c1".
func (p *parser) expire() (action, *Error) {
	e, err := p.endpoint(p.next(), "the client whose session is to end")
	if err == nil && e.Client == 0 {
		err = errorAt(e.String(), "only a client has a session, %s", p.verb.likeExamples())
		p.place(err, p.start)
	}
	return Expire{e.Client}, err
}
