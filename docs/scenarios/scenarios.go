// Package scenarios holds the lessons and scenarios that come with the program. It also reads the
// header of any scenario file: the comments before its first setting. Each line is optional,
// and one with a key may also stand among the steps.
//
//	# Heading: one sentence
//	# topic: Elections
//	# keywords: failover, RequestVote
//	# teaches: A leader needs the votes of a majority.
//	# picture: 1.6s
//	# hint: Crash the leader.
package scenarios

import (
	"embed"
	"io/fs"
	"strings"
	"unicode"
	"unicode/utf8"
)

//go:embed *.txt
var files embed.FS

const suffix = ".txt"

// Scenario is a scenario file with its title.
type Scenario struct {
	Name  string // of its file, without the extension
	Title string // the first line of its comment
	Text  string // the whole file
}

// File is the name of the scenario's file.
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
	first, size := utf8.DecodeRuneInString(rest)
	return string(unicode.ToTitle(first)) + rest[size:]
}

// All returns the scenarios by name. The slice is the caller's.
func All() []Scenario {
	entries, err := fs.ReadDir(files, ".")
	if err != nil {
		return nil // cannot happen: the files are part of the program
	}
	list := make([]Scenario, 0, len(entries))
	for _, e := range entries {
		if s, ok := Find(e.Name()); ok {
			list = append(list, s)
		}
	}
	return list
}

// Find returns the scenario with a name, which may have the extension of its file and the
// path that it has in the sources. Letters may be in upper or lower case.
func Find(name string) (s Scenario, ok bool) {
	name = strings.TrimPrefix(strings.ReplaceAll(strings.ToLower(name), `\`, "/"), "./")
	s.Name = strings.TrimSuffix(strings.TrimPrefix(name, "docs/scenarios/"), suffix)
	text, err := fs.ReadFile(files, s.File())
	if err != nil {
		return Scenario{}, false
	}
	return New(s.Name, string(text)), true
}
