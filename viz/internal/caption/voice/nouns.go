package voice

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
)

// noun refers to an operation or a log entry in a caption. An Append of a short value goes by that value, its
// letter, as in "S1 committed A", because the messages and the cells of the logs show the same letter. Any other
// operation goes by its client and its kind: "C1's Put".
type noun struct {
	name    string // "A" or "C1's Put"
	kind    string // of an operation: "Put"
	letter  string // the value of an Append that serves as its name, or ""
	index   raft.Index
	term    raft.Term     // index and term are 0 for an operation outside the logs
	subject story.Subject // identifies the operation or the entry, and so its explanation
	link    string        // the label of the link to that explanation
}

func (n noun) operation() Operation { return Operation{Client: n.subject.Client, Seq: n.subject.Seq} }

// phrase returns the name, with a mark on its letter.
func (n noun) phrase() phrase {
	if n.letter == "" {
		return phrase{text: n.name}
	}
	start := (len(n.name) - len(n.letter)) / 2 // 1 if the name has quotes around the letter
	mark := Mark{From: start, To: start + len(n.letter), Operation: n.operation(), Term: n.term}
	return phrase{text: n.name, marks: []Mark{mark}}
}

// owned returns the noun for a sentence about its client: "A" or "its Put".
func (n noun) owned() noun {
	if n.letter == "" {
		n.name = "its " + n.kind
	}
	return n
}

// capitalized returns the noun for the start of a sentence.
func (n noun) capitalized() noun {
	n.name = strings.ToUpper(n.name[:1]) + n.name[1:]
	return n
}

// longestLetter is the length in bytes of the longest value that serves as the name of its Append. So a "letter" can be
// a short word.
const longestLetter = 6

var kindNames = map[kv.Kind]string{
	kv.Get: "Get", kv.Put: "Put", kv.Append: "Append", kv.CompareAndSwap: "compare-and-swap", kv.Register: "registration",
}

// operationNoun names an Append by its letter, and any other operation by its client.
func operationNoun(client kv.ClientID, seq uint64, op kv.Op) noun {
	n := noun{kind: "request", subject: story.Subject{Client: client, Seq: seq}, link: "Explain"}
	if kind, known := kindNames[op.Kind]; known {
		n.kind = kind
	}
	n.name = fmt.Sprintf("C%d's %s", client, n.kind)
	if letter := strings.TrimSpace(op.Value); op.Kind == kv.Append && isShortWord(letter) {
		n.letter, n.name = letter, letter
		if !isToken(letter) {
			n.name = `"` + letter + `"` // it would read as an index, a server or a word
		}
		n.link = "Explain " + n.name
	}
	return n
}

// isShortWord reports whether a value can stand in a sentence without an escape sequence.
func isShortWord(s string) bool {
	return s != "" && len(s) <= longestLetter && script.Visible(s) == s && !strings.ContainsAny(s, `"\`)
}

// isToken reports whether a value, which is not empty, looks like those of the action "fire": "A" or "Ab".
func isToken(s string) bool {
	hasLowerTail := len(s) == 2 && s[1] >= 'a' && s[1] <= 'z'
	return s[0] >= 'A' && s[0] <= 'Z' && (len(s) == 1 || hasLowerTail)
}

// entryNoun names a log entry.
func entryNoun(e *raft.Entry) noun {
	n := noun{name: "an entry", link: "Explain", subject: query.SubjectOf(e)}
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

// The most characters that a key and a value take in a sentence, with their quotes.
const (
	longestKey   = 16
	longestValue = 30
)

// keyText returns a key for a sentence. Only a short word stands without quotes.
func keyText(key string) string {
	isSign := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	if key == "" || utf8.RuneCountInString(key) > longestKey || strings.ContainsFunc(key, isSign) {
		return quoted(key, longestKey)
	}
	return key
}

// valueText returns a value for a sentence.
func valueText(value string) string { return quoted(value, longestValue) }

// quoted returns a text in quotes, in at most some characters. An ellipsis stands for the middle of a
// long text, because its end has the newest Appends.
func quoted(s string, most int) string {
	fits := func(q string) bool { return utf8.RuneCountInString(q) <= most }
	// The first test avoids quoting a text that has too many bytes to fit.
	if len(s) <= utf8.UTFMax*most && fits(names.Quote(s)) {
		return names.Quote(s)
	}

	// Keep equally many characters at both ends, and fewer until the result fits. Escapes make it longer.
	for half := min(most/2, utf8.RuneCountInString(s)/2); ; half-- {
		head, tail := 0, len(s)
		for range half {
			_, first := utf8.DecodeRuneInString(s[head:])
			_, last := utf8.DecodeLastRuneInString(s[:tail])
			head, tail = head+first, tail-last
		}
		const joiner = "\u200d" // the zero-width joiner, which must not join a character to the ellipsis
		q := names.Quote(strings.TrimSuffix(s[:head], joiner) + "\u2026" + strings.TrimPrefix(s[tail:], joiner))
		if fits(q) {
			return q
		}
	}
}
