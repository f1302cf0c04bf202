package voice

import (
	"fmt"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

// noun refers to an operation or a log entry in a sentence. It does not spell the operation, because
// the stage shows it.
type noun struct {
	name     string // "A" or "C1's Put"
	own      string // the name in a sentence about its client: "A" or "its Put"
	isLetter bool   // the name is the value of an Append, as on the stage
	subject  story.Subject
	link     string // the label of the link to its story
}

func (n noun) String() string { return n.name }

// longestLetter is the length of the longest value that serves as the name of its Append.
const longestLetter = 6

var kindNames = map[kv.Kind]string{
	kv.Get: "Get", kv.Put: "Put", kv.Append: "Append", kv.CompareAndSwap: "compare-and-swap", kv.Register: "registration",
}

// operationNoun names an Append by its letter, and any other operation by its client.
func operationNoun(client kv.ClientID, seq uint64, op kv.Op) noun {
	subject := story.Subject{Client: client, Seq: seq}
	letter := strings.TrimSpace(op.Value)
	if op.Kind == kv.Append && isShortWord(letter) {
		if letter[0] < 'A' || letter[0] > 'Z' {
			letter = `"` + letter + `"` // it would read as an index or a word
		}
		return noun{name: letter, own: letter, isLetter: true, subject: subject, link: "Story of " + letter}
	}
	kind, known := kindNames[op.Kind]
	if !known {
		kind = "request"
	}
	return noun{name: fmt.Sprintf("C%d's %s", client, kind), own: "its " + kind, subject: subject, link: "Its story"}
}

// isShortWord reports whether a key or a value can stand in a sentence as it is.
func isShortWord(s string) bool { return s != "" && len(s) <= longestLetter && script.Visible(s) == s }

// entryNoun names a log entry.
func entryNoun(e *raft.Entry) noun {
	n := noun{name: "an entry", link: "Its story", subject: story.Subject{Index: e.Index, Term: e.Term}}
	c, err := kv.DecodeCommand(e.Data)
	fromClient := err == nil && c.Client != 0 && c.Client != cluster.GivenClient && c.Seq != 0
	switch {
	case e.Kind == raft.EntryNoOp:
		n.name = "a no-op"
	case e.Kind == raft.EntryConfig:
		n.name = "a configuration"
	case fromClient:
		return operationNoun(c.Client, c.Seq, c.Op)
	}
	return n
}

// list joins words: "A, B and C".
func list(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:len(words)-1], ", ") + " and " + words[len(words)-1]
}

// capitalized returns a name for the start of a sentence.
func capitalized(name string) string { return strings.ToUpper(name[:1]) + name[1:] }
