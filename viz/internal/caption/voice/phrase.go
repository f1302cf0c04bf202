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

// phrase is all or part of a caption. Its marks locate the server names and Append letters, which the visualizer styles
// specially. Build phrases with compose, because fmt.Sprintf would lose the marks.
type phrase struct {
	text  string
	marks []Mark
}

// compose is a minimal Sprintf that preserves marks. A raft.ID becomes a marked server name, a noun may become a marked
// letter, and a phrase keeps its marks. It only supports %v, and doesn't check the number of arguments. Mark offsets
// are in bytes, whereas length and truncated count characters.
func compose(format string, args ...any) phrase {
	text := make([]byte, 0, 2*MaxCaptionLength)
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

// phraseOf formats one of compose's arguments.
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

// truncated cuts p to at most maxRunes characters, including an ellipsis. It cuts after a whole word if there is one.
func (p phrase) truncated(maxRunes int) phrase {
	if p.length() <= maxRunes {
		return p
	}
	runes := []rune(p.text)
	p.text = string(runes[:maxRunes-1])
	if lastSpace := strings.LastIndexByte(string(runes[:maxRunes]), ' '); lastSpace > 0 {
		p.text = p.text[:lastSpace]
	}
	p.marks = slices.DeleteFunc(slices.Clone(p.marks), func(m Mark) bool { return m.To > len(p.text) })
	p.text += "\u2026"
	return p
}

// list formats items as compose would, and joins them: "A, B and C".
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
