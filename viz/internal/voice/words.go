package voice

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
)

// Longest is the maximum length of a sentence, in characters.
const Longest = 104

// say returns a fact with the first of the texts that fits. It shortens the last one if necessary.
func say(r rank, topic string, texts ...string) fact {
	i := slices.IndexFunc(texts, func(s string) bool { return utf8.RuneCountInString(s) <= Longest })
	if i < 0 {
		i, texts = 0, []string{string([]rune(texts[len(texts)-1])[:Longest-1]) + "\u2026"}
	}
	return fact{Sentence: Sentence{Text: texts[i]}, rank: r, topic: topic}
}

// quote returns a fact with the text of a note, or with its first clause if that is too long.
func quote(r rank, topic string, n *cluster.Note) fact {
	text := strings.TrimSuffix(n.Text, ".")
	clause, _, _ := strings.Cut(text, ": ")
	return say(r, topic, text+".", clause+".")
}

func (f fact) while(holds func(*Instant) bool) fact { f.holds = holds; return f }

func (f fact) with(t tenure) fact { f.tenure = t; return f }

func (f fact) in(t Tone) fact { f.Tone = t; return f }

// of links a fact to the story of an operation or an entry.
func (f fact) of(o operation) fact {
	if o.About != (story.Subject{}) {
		f.About, f.Link = o.About, o.link
	}
	return f
}

func (f fact) ofTerm(t raft.Term) fact {
	f.About, f.Link = story.Subject{Elected: t}, fmt.Sprintf("Story of term %d", t)
	return f
}

// operation is the name of an operation or a log entry, with its story.
type operation struct {
	name, link string
	own        string // the name in a sentence about its client
	About      story.Subject
}

func (o operation) String() string { return o.name }

// longestLetter is the length of the longest value that serves as the name of its Append.
const longestLetter = 6

// named names an Append by its letter, and any other operation by its client.
func named(client kv.ClientID, seq uint64, op kv.Op) operation {
	o := operation{About: story.Subject{Client: client, Seq: seq}}
	letter := strings.TrimSpace(op.Value)
	if op.Kind != kv.Append || letter == "" || len(letter) > longestLetter || script.Visible(letter) != letter {
		kind := map[kv.Kind]string{kv.Get: "Get", kv.Put: "Put", kv.Append: "Append", kv.CompareAndSwap: "compare-and-swap", kv.Register: "registration"}[op.Kind]
		if kind == "" {
			kind = "request"
		}
		o.name, o.own, o.link = fmt.Sprintf("C%d's %s", client, kind), "its "+kind, "Its story"
		return o
	}
	if letter[0] < 'A' || letter[0] > 'Z' {
		letter = `"` + letter + `"` // it would read as an index or a word
	}
	o.name, o.own, o.link = letter, letter, "Story of "+letter
	return o
}

// entry names a log entry.
func entry(e *raft.Entry) operation {
	o := operation{name: "an entry", link: "Its story", About: story.Subject{Index: e.Index, Term: e.Term}}
	switch c, err := kv.DecodeCommand(e.Data); {
	case e.Kind == raft.EntryNoOp:
		o.name = "a no-op"
	case e.Kind == raft.EntryConfig:
		o.name = "a configuration"
	case err == nil && c.Client != 0 && c.Client != cluster.GivenClient && c.Seq != 0:
		return named(c.Client, c.Seq, c.Op)
	}
	return o
}

// outstanding names an operation that its client waits for.
func (in *Instant) outstanding(client kv.ClientID, seq uint64) (operation, bool) {
	c := in.Client(client)
	if c == nil {
		return operation{}, false
	}
	for _, o := range c.Outstanding {
		if o.Seq == seq {
			return named(client, seq, o.Op), true
		}
	}
	return named(client, seq, c.Op), c.Busy && c.Seq == seq
}

// list joins words: "S1, S2 and S3".
func list(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:len(words)-1], ", ") + " and " + words[len(words)-1]
}

func server(id raft.ID) string { return fmt.Sprintf("S%d", id) }

// upper starts a sentence with a name.
func upper(name string) string { return strings.ToUpper(name[:1]) + name[1:] }
