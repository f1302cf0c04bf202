package voice

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
)

// noun is how a caption refers to an operation or log entry. An Append of a short value goes by that value, its
// "letter", as in "S1 committed A", because messages and log cells show the same letter. Other operations go by client
// and kind: "C1's Put".
type noun struct {
	name    string // "A" or "C1's Put"
	kind    string // the operation's kind, such as "Put"
	letter  string // an Append's value, if that's used as its name
	index   raft.Index
	term    raft.Term     // index and term are 0 unless a log entry is meant
	subject story.Subject // the operation or entry to explain
	link    string        // the label for the explanation link
}

func (n noun) operation() facts.OpID { return facts.OpID{Client: n.subject.Client, Seq: n.subject.Seq} }

// phrase returns the name, with a mark on its letter.
func (n noun) phrase() phrase {
	if n.letter == "" {
		return phrase{text: n.name}
	}
	start := (len(n.name) - len(n.letter)) / 2 // 1 if the name has quotes around the letter
	mark := Mark{From: start, To: start + len(n.letter), Operation: n.operation(), Term: n.term}
	return phrase{text: n.name, marks: []Mark{mark}}
}

// possessive returns the form to use when the client is the sentence's subject: "A" or "its Put".
func (n noun) possessive() noun {
	if n.letter == "" {
		n.name = "its " + n.kind
	}
	return n
}

// asShownInLogs renames a client's entry to "entry 46" under a workload, when most cells show only their terms. A
// sentence that gives the index anyway doesn't need it.
func (n noun) asShownInLogs(run *diagnosis.Run) noun {
	if run.HasWorkload() && n.subject.Seq != 0 {
		n.name = fmt.Sprint("entry ", n.index)
		n.letter = ""
		n.link = "Explain " + n.name
	}
	return n
}

func (n noun) capitalized() noun {
	n.name = words.Capitalize(n.name)
	return n
}

// maxLetterBytes is the size limit for a value that names its Append. A "letter" can thus be a short word.
const maxLetterBytes = 6

var kindNames = map[kv.Kind]string{
	kv.Get: "Get", kv.Put: "Put", kv.Append: "Append", kv.CompareAndSwap: "compare-and-swap", kv.Register: "registration",
}

// operationNoun names an Append of a short value by its letter, and any other operation by its client.
func operationNoun(client kv.ClientID, seq uint64, op kv.Op) noun {
	n := noun{kind: "request", subject: story.Subject{Client: client, Seq: seq}, link: "Explain"}
	if kind, known := kindNames[op.Kind]; known {
		n.kind = kind
	}
	n.name = fmt.Sprintf("C%d's %s", client, n.kind)
	if letter := strings.TrimSpace(op.Value); op.Kind == kv.Append && isShortWord(letter) {
		n.letter, n.name = letter, letter
		if !isToken(letter) {
			n.name = `"` + letter + `"` // unquoted, it could pass for an index, a server or a word
		}
		n.link = "Explain " + n.name
	}
	return n
}

// isShortWord reports whether s is short enough to be a letter and needs no escaping.
func isShortWord(s string) bool {
	return s != "" && len(s) <= maxLetterBytes && script.Visible(s) == s && !strings.ContainsAny(s, `"\`)
}

// isToken reports whether s looks like a value from the "fire" action, such as "A" or "Ab". s must not be empty.
func isToken(s string) bool {
	hasLowerTail := len(s) == 2 && s[1] >= 'a' && s[1] <= 'z'
	return s[0] >= 'A' && s[0] <= 'Z' && (len(s) == 1 || hasLowerTail)
}

// plainEntry names an entry that holds nothing to name it by, as in a scenario that sets up logs.
const plainEntry = "an entry"

func entryNoun(e *raft.Entry) noun {
	n := noun{name: plainEntry, link: "Explain", subject: query.SubjectOf(e)}
	switch {
	case e.Kind == raft.EntryNoOp:
		n.name = "a no-op"
	case e.Kind == raft.EntryConfig:
		n.name = "a configuration"
	case n.subject.Seq != 0: // an operation
		c := facts.CommandOf(e)
		n = operationNoun(c.Client, c.Seq, c.Op)
	}
	n.index, n.term = e.Index, e.Term
	return n
}

// Length limits for keys and values in a caption, in characters including quotes.
const (
	maxKeyRunes   = 16
	maxValueRunes = 30
)

// keyText formats a key for a caption, quoting it unless it's short and alphanumeric.
func keyText(key string) string {
	isSymbol := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	if key == "" || utf8.RuneCountInString(key) > maxKeyRunes || strings.ContainsFunc(key, isSymbol) {
		return quoted(key, maxKeyRunes)
	}
	return key
}

func valueText(value string) string { return quoted(value, maxValueRunes) }

// quoted quotes s in at most maxRunes characters. It elides the middle of a long string, because the newest Appends are
// at the end.
func quoted(s string, maxRunes int) string {
	fits := func(q string) bool { return utf8.RuneCountInString(q) <= maxRunes }
	// Check the size first, to avoid quoting a string that can't possibly fit.
	if len(s) <= utf8.UTFMax*maxRunes && fits(names.Quote(s)) {
		return names.Quote(s)
	}

	// Keep the same number of characters at each end. Escapes take extra space, so shrink until the result fits.
	for half := min(maxRunes/2, utf8.RuneCountInString(s)/2); ; half-- {
		head, tail := 0, len(s)
		for range half {
			_, first := utf8.DecodeRuneInString(s[head:])
			_, last := utf8.DecodeLastRuneInString(s[:tail])
			head, tail = head+first, tail-last
		}
		// A zero-width joiner would join a character to the ellipsis. A space would let the line end at the ellipsis,
		// which looks as if the caption were cut off.
		const joiner = "\u200d"
		q := names.Quote(strings.TrimSuffix(s[:head], joiner) + "\u2026" + strings.TrimLeft(s[tail:], joiner+" "))
		if fits(q) {
			return q
		}
	}
}
