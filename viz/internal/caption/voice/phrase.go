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

// phrase is a caption, or a part of one. Its marks have the positions of the servers and the letters of Appends in
// the text, which the visualizer draws in their own style. fmt.Sprintf would lose them, so captions use compose.
type phrase struct {
	text  string
	marks []Mark
}

// compose replaces each %v of a format with the next argument. A raft.ID becomes a marked server, a noun may become a
// marked letter, and a phrase keeps its marks. It knows no other verb than %v, and does not check the number of
// arguments. The positions of marks are in bytes, whereas length and shortened count characters.
func compose(format string, args ...any) phrase {
	text := make([]byte, 0, 2*Longest)
	var marks []Mark
	for _, arg := range args {
		before, after, _ := strings.Cut(format, "%v")
		text = append(text, before...)
		format = after

		inserted := phraseOf(arg)
		for _, m := range inserted.marks {
			m.From += len(text)
			m.To += len(text)
			marks = append(marks, m)
		}
		text = append(text, inserted.text...)
	}
	text = append(text, format...)
	return phrase{text: string(text), marks: marks}
}

// phraseOf returns the phrase of an argument of compose.
func phraseOf(arg any) phrase {
	switch arg := arg.(type) {
	case phrase:
		return arg
	case string:
		return phrase{text: arg}
	case noun:
		return arg.phrase()
	case raft.ID:
		name := "S" + strconv.Itoa(int(arg))
		return phrase{text: name, marks: []Mark{{To: len(name), Server: arg}}}
	case kv.ClientID:
		return phrase{text: fmt.Sprintf("C%d", arg)}
	}
	return phrase{text: fmt.Sprint(arg)}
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
	p.text += "\u2026"
	return p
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
