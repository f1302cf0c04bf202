package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// This file has the actions of clients, such as "put c1 x 1" and "fire 5", and those that change the
// clients and their workload. Each action has a type, a method of parser that reads its line, and
// sometimes a method of standardizer that accepts other spellings (see standard.go).

// clientVerbs are the operations of clients and the actions on clients.
var clientVerbs = []VerbInfo{
	{
		Name: "append", Usage: "append CLIENT KEY VALUE [via SERVER]",
		Help:     "Have a client append a value to a key's value.",
		Examples: []string{"append c1 x hello", `append c1 x "two words"`},
		read:     operation(kv.Append),
		standard: (*standardizer).update,
	},
	{
		Name: "put", Usage: "put CLIENT KEY VALUE [via SERVER]",
		Help:     "Have a client set a key's value.",
		Examples: []string{"put c1 x 1", `put c1 x ""`},
		synonyms: []string{"set", "write"},
		read:     operation(kv.Put),
		standard: (*standardizer).update,
	},
	{
		Name: "get", Usage: "get CLIENT KEY [via SERVER]",
		Help:     "Have a client read a key's value.",
		Examples: []string{"get c1 x"},
		synonyms: []string{"read"},
		read:     operation(kv.Get),
		standard: (*standardizer).get,
	},
	{
		Name: "cas", Usage: "cas CLIENT KEY OLD NEW [via SERVER]",
		Help:     `Have a client set a key's value to NEW if it is OLD (compare-and-swap). A missing key has the value "".`,
		Examples: []string{`cas c1 lock "" c1`, "cas c1 x 1 2"},
		synonyms: []string{"swap", "compare-and-swap"},
		read:     operation(kv.CompareAndSwap),
		standard: (*standardizer).swap,
	},
	{
		Name: "fire", Usage: "fire N [KEY [from TOKEN]]",
		Help:     `Have N clients append to a key ("x" if none is given) at the same instant: numbers, or successive tokens (A to Z, Aa, Ab).`,
		Examples: []string{"fire 5", "fire 5 y", "fire 5 x from A"},
		read:     (*parser).fire,
		standard: (*standardizer).fire,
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
		return 5
	}
	if a.Via != 0 {
		return 3
	}
	return 1
}

func (a Do) clause() (string, string) {
	participle := "sent " + string(words.Escape(Visible).AppendOperation(nil, &a.Op))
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
		return errorAt(a.Op.Old, 1, "only a cas has an old value")
	}
	if a.Op.Kind == kv.Get && a.Op.Value != "" {
		return errorAt(a.Op.Value, 1, "a get has no value")
	}
	if err := checkEndpoint(Endpoint{Client: a.Client}, 1, run); err != nil || a.Via == raft.None {
		return err
	}
	return checkEndpoint(Endpoint{Server: a.Via}, 1, run)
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
		return 4
	}
	return 1
}

func (Fire) clause() (string, string) { return "the clients", "appended" }

func (a Fire) check(run limits) *Error {
	if a.N < 1 {
		return errorAt(fmt.Sprint(a.N), 1, "at least 1 client has to fire")
	}
	if a.N > run.clients {
		return errorAt(fmt.Sprint(a.N), 1, "%s", clientsExist(run))
	}
	if a.From != "" && tokenNumber(a.From) == 0 {
		return errorAt(a.From, 1, wantToken)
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
	f := Fire{Key: "x"}
	var err *Error
	if f.N, err = p.number(1, MaxClients); err == nil {
		if t := p.next(); t.kind != tokEnd {
			f.Key, err = p.key(t)
		}
	}
	if _, ok := p.optional(tokWord, "from"); ok && err == nil {
		t := p.next()
		if f.From = t.text; tokenNumber(f.From) == 0 {
			err = p.fail(t, wantToken)
		}
	}
	return f, err
}

// fire rewrites the number of clients, and copies the key as it was typed.
func (s *standardizer) fire() *Error {
	if len(s.list) == 0 || s.list[0].kind != pieceNumber {
		return s.words()
	}
	n := s.list[0]
	rest := s.from(n.end)
	if len(rest) == 1 && strings.ContainsRune(".x×", rest[0].r) {
		rest = nil
	}
	if len(rest) > 0 && !isGap(rest[0].r) && !strings.ContainsRune(",;", rest[0].r) {
		s.copy(s.from(n.at)) // "3-5" is not a number and a key
		return nil
	}
	s.word(n.text, n.at)
	if len(rest) > 0 && strings.ContainsRune(",;", rest[0].r) {
		rest = rest[1:]
	}
	return s.texts(rest, 1)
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
		return errorAt(string(a.Workload), 1, "a workload is `append`, `mixed` or `none`")
	}
	if a.Keys < 0 || a.Keys > MaxKeys {
		return errorAt(fmt.Sprint(a.Keys), 1, "a load goes over 1 to %d keys", MaxKeys)
	}
	return nil
}

// load reads "mixed 16".
func (p *parser) load() (action, *Error) {
	var l Load
	var err *Error
	if l.Workload, err = p.workload(); err == nil {
		before := p.pos
		if p.next().kind != tokEnd {
			p.pos = before
			l.Keys, err = p.number(1, MaxKeys)
		}
	}
	return l, err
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

func (a Expire) clause() (string, string) { return words.Upper(a.Client), "lost its session" }

func (a Expire) check(run limits) *Error { return checkEndpoint(Endpoint{Client: a.Client}, 1, run) }

func (a Expire) endpoints() []Endpoint { return []Endpoint{{Client: a.Client}} }

// expire reads "c1".
func (p *parser) expire() (action, *Error) {
	e, err := p.endpoint(p.next(), "the client whose session is to end")
	if err == nil && e.Client == 0 {
		err = errorAt(e.String(), 1, "only a client has a session, %s", p.verb.likeExamples())
		p.place(err, p.start)
	}
	return Expire{e.Client}, err
}

func (s *standardizer) get() *Error { return s.operation(1) }

func (s *standardizer) update() *Error { return s.operation(2) }

func (s *standardizer) swap() *Error { return s.operation(3) }

// operation reads a client and n texts: a key and up to two values.
func (s *standardizer) operation(n int) *Error {
	if len(s.list) == 0 {
		return nil
	}
	client := s.list[0]
	end := client.end
	if s.name(0) == 2 { // the name has two pieces, as in "client 1"
		end = s.list[1].end
	}
	rest := s.from(end)
	if len(rest) > 0 && strings.ContainsRune(",;", rest[0].r) {
		rest = separatorsToBlanks(rest[1:], rest[0].r, n)
	}
	return s.texts(rest, n)
}

// operation returns the function that reads an operation of a kind.
func operation(kind kv.Kind) func(*parser) (action, *Error) {
	return func(p *parser) (action, *Error) { return p.operation(kind) }
}

// operation reads a client, a key and the values of the kind.
func (p *parser) operation(kind kv.Kind) (action, *Error) {
	d := Do{Op: kv.Op{Kind: kind}}
	what := "a client, a key and a value"
	switch kind {
	case kv.Get:
		what = "a client and a key"
	case kv.CompareAndSwap:
		what = "a client, a key, the old value and the new value"
	}
	t := p.next()
	e, err := p.endpoint(t, what)
	if err != nil {
		return nil, err
	}
	if e.Client == 0 {
		return nil, p.fail(t, "only clients do operations, "+p.verb.likeExamples())
	}
	d.Client = e.Client
	if d.Op.Key, err = p.text(what); err != nil {
		return nil, err
	}
	if kind == kv.Get {
		d.Via, err = p.via()
		return d, err
	}
	if kind == kv.CompareAndSwap {
		if d.Op.Old, err = p.text(what); err != nil {
			return nil, err
		}
	}
	p.skipBlanks()
	valueAt := p.pos
	if d.Op.Value, err = p.text(what); err != nil {
		return nil, err
	}
	if d.Via, err = p.via(); err != nil || d.Via != raft.None {
		return d, err
	}
	if t := p.next(); t.kind != tokEnd {
		if strings.EqualFold(d.Op.Value, "via") && isName(t.lower()) {
			if kind == kv.CompareAndSwap {
				return nil, p.fail(t, "a key and two values belong before `via`, like `cas c1 x a b via s1`")
			}
			return nil, p.fail(t, "a key and a value belong before `via`, like `"+p.verb.Name+" c1 x a via s1`")
		}
		l := lexer{line: p.line, pos: valueAt}
		return nil, p.fail(t, "a value that is more than one word is written in quotes: `"+
			shorten(p.line[p.start:valueAt])+" "+shorten(strconv.Quote(strings.Trim(l.tail(), "\"'“”„‟«»‘’‚")))+"`")
	}
	return d, nil
}

// via reads "via s7", if the line continues with that word.
func (p *parser) via() (raft.ID, *Error) {
	if _, ok := p.optional(tokWord, "via"); !ok {
		return raft.None, nil
	}
	t := p.next()
	if p.inMove && t.lower() == "leader" {
		p.viaLeader = true
		return raft.None, p.finish()
	}
	if name := t.lower(); !isName(name) || name[0] != 's' {
		if p.inMove {
			return raft.None, p.fail(t, "`via` takes `leader` or one server, like "+moveExample)
		}
		return raft.None, p.fail(t, "`via` takes one server, like `via s1`")
	}
	e, err := p.endpoint(t, "a server")
	return e.Server, err
}

// separatorsToBlanks replaces the first n-1 separators, which stand between n texts, with blanks.
func separatorsToBlanks(chars []char, sep rune, n int) []char {
	chars = slices.Clone(chars)
	for i := range chars {
		if n > 1 && chars[i].r == sep {
			chars[i].r = ' '
			n--
		}
	}
	return chars
}

// text reads a key or a value.
func (p *parser) text(what string) (string, *Error) {
	if p.skipBlanks(); p.hashStartsWord() {
		start := p.pos
		for p.pos++; p.pos < len(p.line); p.pos++ {
			if r, _ := utf8.DecodeRuneInString(p.line[p.pos:]); unicode.IsSpace(r) {
				break
			}
		}
		return p.line[start:p.pos], nil
	}
	t := p.next()
	switch t.kind {
	case tokEnd:
		return "", p.needs(t, what)
	case tokBar, tokArrow:
		return "", p.fail(t, "keys and values with `|` or `->` in them are written in quotes, like \"a|b\"")
	}
	return t.text, nil
}

func (p *parser) key(t token) (string, *Error) {
	if t.kind == tokBar || t.kind == tokArrow {
		return "", p.fail(t, "a key with `|` or `->` in it is written in quotes, like \"a|b\"")
	}
	return t.text, nil
}
