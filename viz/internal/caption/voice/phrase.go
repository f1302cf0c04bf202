package voice

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/raft"
)

// phrase is a part of a sentence with its marks.
type phrase struct {
	text  string
	marks []Mark
}

// compose replaces each %v of a format with the next argument. A raft.ID becomes a marked server, a
// noun may become a marked letter, and a phrase keeps its marks.
func compose(format string, args ...any) (p phrase) {
	for _, arg := range args {
		before, after, _ := strings.Cut(format, "%v")
		p = p.then(phrase{text: before}).then(phraseOf(arg))
		format = after
	}
	return p.then(phrase{text: format})
}

// phraseOf returns the phrase of an argument of compose.
func phraseOf(arg any) phrase {
	switch arg := arg.(type) {
	case phrase:
		return arg
	case noun:
		return arg.phrase()
	case raft.ID:
		name := fmt.Sprintf("S%d", arg)
		return phrase{name, []Mark{{To: len(name), Server: arg}}}
	case kv.ClientID:
		return phrase{text: fmt.Sprintf("C%d", arg)}
	}
	return phrase{text: fmt.Sprint(arg)}
}

// then returns a phrase that is followed by another one.
func (p phrase) then(next phrase) phrase {
	p.marks = slices.Clip(p.marks) // other phrases may share them
	for _, m := range next.marks {
		m.From += len(p.text)
		m.To += len(p.text)
		p.marks = append(p.marks, m)
	}
	p.text += next.text
	return p
}

// length returns the number of characters.
func (p phrase) length() int { return utf8.RuneCountInString(p.text) }

// shortened returns a phrase of at most some characters. An ellipsis stands for the rest.
func (p phrase) shortened(most int) phrase {
	if p.length() <= most {
		return p
	}
	p.text = string([]rune(p.text)[:most-1])
	p.marks = slices.DeleteFunc(slices.Clone(p.marks), func(m Mark) bool { return m.To > len(p.text) })
	return p.then(phrase{text: "\u2026"})
}

// list joins arguments of compose: "A, B and C".
func list[T any](items []T) (p phrase) {
	for i, item := range items {
		switch {
		case i == 0:
			p = phraseOf(item)
		case i < len(items)-1:
			p = compose("%v, %v", p, item)
		default:
			p = compose("%v and %v", p, item)
		}
	}
	return p
}

var numberWords = [...]string{"Zero", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine", "Ten", "Eleven", "Twelve"}

// openingNumber returns a count for the start of a sentence, which spells it up to twelve.
func openingNumber(n int) string {
	if n < len(numberWords) {
		return numberWords[n]
	}
	return strconv.Itoa(n)
}
