package scenarios

import (
	"cmp"
	"iter"
	"strings"
	"time"

	"raftarium/internal/plaintext"

	"golang.org/x/text/unicode/norm"
)

// Course is the topic that marks a scenario as a lesson.
const Course = "Course"

// Header keys.
const (
	keyTopic    = "topic"
	keyView     = "view"
	keyPicture  = "picture"
	keyHint     = "hint"
	keyKeywords = "keywords"
	keyTeaches  = "teaches"
	keyFewest   = "fewest moves"
)

const (
	lineEnds   = "\r\n"
	formatLine = "needs raftarium format"
)

// New returns the scenario for a file with the given name and UTF-8 text. The name loses any ".txt" extension and is
// normalised to NFC, because macOS decomposes umlauts. It also serves as the title if the file has none.
func New(name, text string) Scenario {
	s := Scenario{Name: norm.NFC.String(strings.TrimSuffix(name, suffix)), Text: text}
	s.Title = cmp.Or(s.headerValue(""), s.Name)
	return s
}

// Topic returns the scenario's group in the library, or "" if it has none. Any capitalisation of "course" is returned
// as [Course].
func (s *Scenario) Topic() string {
	topic := s.headerValue(keyTopic)
	if strings.EqualFold(topic, Course) {
		return Course
	}
	return topic
}

// Lesson reports whether the topic is Course.
func (s *Scenario) Lesson() bool { return s.Topic() == Course }

// Keywords returns the header's comma-separated search keywords, or "".
func (s *Scenario) Keywords() string { return s.headerValue(keyKeywords) }

// Teaches returns the sentence that a student should remember, or "" if the header has none.
func (s *Scenario) Teaches() string { return s.headerValue(keyTeaches) }

// Hints returns the task's hints, in the order they're revealed.
func (s *Scenario) Hints() (hints []string) {
	for key, value := range s.header() {
		if key == keyHint {
			hints = append(hints, value)
		}
	}
	return hints
}

// HidesFewestMoves reports whether the header says "fewest moves: hidden". If so, the length of the task's solution
// isn't shown until the player wins, because it would give the answer away.
func (s *Scenario) HidesFewestMoves() bool {
	return strings.EqualFold(s.headerValue(keyFewest), "hidden")
}

// Picture returns the time that the scenario's thumbnail shows, if the header gives a valid one.
func (s *Scenario) Picture() (time.Duration, bool) {
	at, err := time.ParseDuration(strings.ReplaceAll(s.headerValue(keyPicture), " ", ""))
	if err != nil || at < 0 {
		return 0, false
	}
	return at, true
}

// Annotate prepends s's header to file, the text of a scenario without comments. It omits the prose after the title
// unless description is true.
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

// Warning returns a warning if the title or a keyed header line lost characters in decoding, or "" otherwise.
func (s *Scenario) Warning() string {
	if !strings.Contains(s.Text, "\ufffd") || !strings.Contains(s.Annotate("", false), "\ufffd") {
		return ""
	}
	return "the title or a hint has letters of an unknown code page: save the file as UTF-8"
}

// View returns the view in which a lesson opens, in lower case: "service", "logs" for the cluster with
// large logs, or "" for the cluster.
func (s *Scenario) View() string { return strings.ToLower(s.headerValue(keyView)) }

// headerValue returns the first value for key in the header, or "".
func (s *Scenario) headerValue(key string) string {
	for k, value := range s.header() {
		if k == key {
			return value
		}
	}
	return ""
}

// header yields the key and value of every keyed comment in the file, skipping empty values. Prose before the first
// setting is yielded with an empty key.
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
			key, value := parseField(strings.TrimSpace(strings.TrimLeft(comment, "# \t")))
			if value != "" && (key != "" || top && !strings.Contains(value, formatLine)) && !yield(key, value) {
				return
			}
		}
	}
}

// cutColon is like strings.Cut, but cuts at a full-width colon if one comes first.
func cutColon(text, colon string) (before, after string, found bool) {
	if before, after, found = strings.Cut(text, "："); found && !strings.Contains(before, colon) {
		return before, strings.TrimSpace(after), true
	}
	return strings.Cut(text, colon)
}

// IsDirective reports whether a comment, without its "#", has one of the keys of a scenario's header.
func IsDirective(comment string) bool {
	key, _ := parseField(comment)
	return key != ""
}

// parseField splits a comment into a key and value. The key is "" if the comment doesn't start with a known key.
func parseField(comment string) (key, value string) {
	name, value := plaintext.CutDirective(comment)
	if strings.TrimRight(name, "#0123456789") == keyHint { // "Hint 1"
		name = keyHint
	}
	for _, key := range []string{keyTopic, keyView, keyPicture, keyHint, keyKeywords, keyTeaches, keyFewest} {
		if name == strings.ReplaceAll(key, " ", "") {
			return key, value
		}
	}
	return "", comment
}
