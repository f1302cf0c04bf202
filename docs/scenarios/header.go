package scenarios

import (
	"iter"
	"strings"
	"time"
)

// Course is the topic of lessons.
const Course = "Course"

// The keys of the header.
const (
	keyTopic   = "topic"
	keyPicture = "picture"
	keyHint    = "hint"
)

// New returns the scenario of a file in UTF-8. The name may have the extension ".txt". If the file
// has no title, the name is its title.
func New(name, text string) Scenario {
	s := Scenario{Name: strings.TrimSuffix(name, suffix), Text: text}
	s.Title = s.Name
	if title := s.first(""); title != "" {
		s.Title = title
	}
	return s
}

// Topic returns the scenario's group in the library, or "" if the header names none.
func (s *Scenario) Topic() string { return s.first(keyTopic) }

// Lesson reports whether the topic is Course.
func (s *Scenario) Lesson() bool { return strings.EqualFold(s.Topic(), Course) }

// Hints returns the hints for the task, in the order in which a student gets them.
func (s *Scenario) Hints() (hints []string) {
	for key, value := range s.header() {
		if key == keyHint {
			hints = append(hints, value)
		}
	}
	return hints
}

// Picture returns the instant of the scenario's picture, if the header names a valid one.
func (s *Scenario) Picture() (time.Duration, bool) {
	at, err := time.ParseDuration(strings.ReplaceAll(s.first(keyPicture), " ", ""))
	if err != nil || at < 0 {
		return 0, false
	}
	return at, true
}

// first returns the first value of a key in the header, or "".
func (s *Scenario) first(key string) string {
	for k, value := range s.header() {
		if k == key {
			return value
		}
	}
	return ""
}

// header yields the key and the value of each comment before the first setting. Prose has the key
// "". It skips empty values.
func (s *Scenario) header() iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		lineEnd := func(r rune) bool { return r == '\n' || r == '\r' }
		for line := range strings.FieldsFuncSeq(strings.TrimPrefix(s.Text, "\ufeff"), lineEnd) {
			line = strings.TrimSpace(line)
			if line == "" || strings.Contains(line, "needs raftarium format") {
				continue
			}
			if line[0] != '#' {
				return
			}
			if key, value := field(strings.TrimLeft(line, "# \t")); value != "" && !yield(key, value) {
				return
			}
		}
	}
}

// field splits a comment into its key and its value.
func field(comment string) (key, value string) {
	key, value, found := strings.Cut(comment, ":")
	key = strings.ToLower(strings.TrimSpace(key))
	if found && (key == keyTopic || key == keyPicture || key == keyHint) {
		return key, strings.TrimSpace(value)
	}
	return "", comment
}
