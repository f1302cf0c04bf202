package scenarios

import (
	"iter"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"
)

// Course is the topic of lessons.
const Course = "Course"

// The keys of the header.
const (
	keyTopic   = "topic"
	keyView    = "view"
	keyPicture = "picture"
	keyHint    = "hint"
	keyWords   = "keywords"
	keyTeaches = "teaches"
	keyFewest  = "fewest moves"
)

const (
	lineEnds   = "\r\n"
	formatLine = "needs raftarium format"
)

// New returns the scenario of a file in UTF-8. The name may have the extension ".txt". If the file
// has no title, the name is its title. The name is composed (NFC), because macOS decomposes umlauts.
func New(name, text string) Scenario {
	s := Scenario{Name: norm.NFC.String(strings.TrimSuffix(name, suffix)), Text: text}
	s.Title = s.Name
	if title := s.first(""); title != "" {
		s.Title = title
	}
	return s
}

// Topic returns the scenario's group in the library, or "" if the header names none. It returns
// Course for that word in any case.
func (s *Scenario) Topic() string {
	topic := s.first(keyTopic)
	if strings.EqualFold(topic, Course) {
		return Course
	}
	return topic
}

// Lesson reports whether the topic is Course.
func (s *Scenario) Lesson() bool { return s.Topic() == Course }

// Keywords returns the further words for a search, separated by commas, or "" if the header has none.
func (s *Scenario) Keywords() string { return s.first(keyWords) }

// Teaches returns the sentence that a student should remember, or "" if the header has none.
func (s *Scenario) Teaches() string { return s.first(keyTeaches) }

// Hints returns the hints for the task, in the order in which a student gets them.
func (s *Scenario) Hints() (hints []string) {
	for key, value := range s.header() {
		if key == keyHint {
			hints = append(hints, value)
		}
	}
	return hints
}

// HidesFewestMoves reports whether the header says "fewest moves: hidden". A task then shows the length of
// its solution only after a win, because that number would give the answer away.
func (s *Scenario) HidesFewestMoves() bool { return strings.EqualFold(s.first(keyFewest), "hidden") }

// Picture returns the instant of the scenario's picture, if the header names a valid one.
func (s *Scenario) Picture() (time.Duration, bool) {
	at, err := time.ParseDuration(strings.ReplaceAll(s.first(keyPicture), " ", ""))
	if err != nil || at < 0 {
		return 0, false
	}
	return at, true
}

// Annotate adds the header of s to a scenario file without comments. Of the prose, it adds only the
// title unless description is set.
func (s *Scenario) Annotate(file string, description bool) string {
	var b strings.Builder
	if line, rest, _ := strings.Cut(file, "\n"); strings.Contains(line, formatLine) {
		b.WriteString(line + "\n")
		file = rest
	}
	prose := true
	for key, value := range s.header() {
		if key != "" {
			b.WriteString("# " + key + ": " + value + "\n")
		} else if prose {
			b.WriteString("# " + value + "\n")
			prose = description
		}
	}
	return b.String() + file
}

// Warning describes a title, topic or hint that has lost characters in decoding, or returns "".
func (s *Scenario) Warning() string {
	if !strings.Contains(s.Text, "\ufffd") || !strings.Contains(s.Annotate("", false), "\ufffd") {
		return ""
	}
	return "the title or a hint has letters of an unknown code page: save the file as UTF-8"
}

// View returns the view in which a lesson opens, in lower case: "service", "logs" for the cluster with
// large logs, or "" for the cluster.
func (s *Scenario) View() string { return strings.ToLower(s.first(keyView)) }

// first returns the first value of a key in the header, or "".
func (s *Scenario) first(key string) string {
	for k, value := range s.header() {
		if k == key {
			return value
		}
	}
	return ""
}

// header yields the key and the value of each comment that has a key, anywhere in the file. Prose
// before the first setting has the key "". It skips empty values.
func (s *Scenario) header() iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		rest, top := strings.TrimPrefix(s.Text, "\ufeff"), true
		for {
			before, comment, found := strings.Cut(rest, "#")
			if !found {
				return
			}
			rest = ""
			if end := strings.IndexAny(comment, lineEnds); end >= 0 {
				comment, rest = comment[:end], comment[end:]
			}
			before, comment = strings.TrimSpace(before), strings.ReplaceAll(comment, "\u00a0", " ")
			top = top && (before == "" || !strings.ContainsAny(before, lineEnds) && strings.Contains(before, formatLine))
			key, value := field(strings.TrimSpace(strings.TrimLeft(comment, "# \t")))
			if value != "" && (key != "" || top && !strings.Contains(value, formatLine)) && !yield(key, value) {
				return
			}
		}
	}
}

// cutColon cuts a text at the first colon, or at an earlier full-width one.
func cutColon(text, colon string) (before, after string, found bool) {
	if before, after, found = strings.Cut(text, "："); found && !strings.Contains(before, colon) {
		return before, strings.TrimSpace(after), true
	}
	return strings.Cut(text, colon)
}

// field splits a comment into its key and its value.
func field(comment string) (key, value string) {
	key, value, found := cutColon(comment, ":")
	key = strings.ToLower(strings.TrimSpace(key))
	if strings.TrimRight(key, " #0123456789") == keyHint { // "Hint 1"
		key = keyHint
	}
	if found && slices.Contains([]string{keyTopic, keyView, keyPicture, keyHint, keyWords, keyTeaches, keyFewest}, key) {
		return key, strings.TrimSpace(value)
	}
	return "", comment
}
