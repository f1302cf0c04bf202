// Package scenarios holds the built-in lessons and scenarios. [Find] and [Library] return them, and an [Index] searches
// them along with common questions about Raft.
//
// A [Scenario] also parses the header of any scenario file, which is the comments before the first setting. Every line
// is optional, and lines with a key may also appear among the steps.
//
//	# Heading: one sentence
//	# topic: Elections
//	# keywords: failover, RequestVote
//	# teaches: A leader needs the votes of a majority.
//	# picture: 1.6s
//	# hint: Crash the leader.
package scenarios

import (
	"io/fs"
	"strings"
	"unicode"
	"unicode/utf8"

	docs "raftarium/docs/scenarios"
	"raftarium/internal/words"
)

var files = docs.Files

const suffix = ".txt"

// Scenario is a scenario file with its title.
type Scenario struct {
	Name  string // file name without the extension
	Title string // the header's first line of prose
	Text  string // the whole file
}

// File returns the scenario's file name.
func (s *Scenario) File() string { return s.Name + suffix }

// Heading returns the part of the title before its colon.
func (s *Scenario) Heading() string {
	heading, _, _ := cutColon(s.Title, ": ")
	return heading
}

// Summary returns the part of the title after its colon, as a sentence.
func (s *Scenario) Summary() string {
	_, rest, _ := cutColon(s.Title, ": ")
	if rest == "" {
		return ""
	}
	if last, _ := utf8.DecodeLastRuneInString(rest); !unicode.Is(unicode.Sentence_Terminal, last) {
		rest += "."
	}
	return words.Capitalize(rest)
}

// All returns the built-in scenarios, sorted by file name. The caller owns the slice.
func All() []Scenario {
	entries, _ := fs.ReadDir(files, ".") // can't fail: the files are embedded
	list := make([]Scenario, 0, len(entries))
	for _, e := range entries {
		if s, ok := Find(e.Name()); ok {
			list = append(list, s)
		}
	}
	return list
}

// Find looks up a built-in scenario by name, ignoring case. The name may include a "docs/scenarios/" prefix and a
// ".txt" extension.
func Find(name string) (s Scenario, ok bool) {
	name = strings.TrimPrefix(strings.ReplaceAll(strings.ToLower(name), `\`, "/"), "./")
	s.Name = strings.TrimSuffix(strings.TrimPrefix(name, "docs/scenarios/"), suffix)
	text, err := fs.ReadFile(files, s.File())
	if err != nil {
		return Scenario{}, false
	}
	return New(s.Name, string(text)), true
}
