package widget

import (
	"strings"
	"unicode/utf8"
)

// version is a field's text, with the byte offset of its caret.
type version struct {
	text  string
	caret int
}

// undoStack holds the earlier versions of a field. Characters that are typed in a row, within one line, are one step.
type undoStack struct {
	versions []version
	typedTo  version // the version after the last change if that typed a character, and otherwise zero
}

// maxUndo is how many steps can be undone.
const maxUndo = 200

// record adds the change from one version to the next.
func (s *undoStack) record(from, to version) {
	isTyped := typesCharacter(from, to)
	if continuesTyping := isTyped && from == s.typedTo && from.text != ""; !continuesTyping {
		s.versions = append(s.versions[max(len(s.versions)-maxUndo+1, 0):], from)
	}
	s.typedTo = version{}
	if isTyped {
		s.typedTo = to
	}
}

// typesCharacter reports whether a change only inserts one character at the caret, other than a line break.
func typesCharacter(from, to version) bool {
	typed, keepsStart := strings.CutPrefix(to.text[:to.caret], from.text[:from.caret])
	keepsEnd := to.text[to.caret:] == from.text[from.caret:]
	return keepsStart && keepsEnd && utf8.RuneCountInString(typed) == 1 && typed != "\n"
}

func (s *undoStack) isEmpty() bool { return len(s.versions) == 0 }

// pop removes and returns the latest version. ok is false if there is none.
func (s *undoStack) pop() (v version, ok bool) {
	if s.isEmpty() {
		return v, false
	}
	last := len(s.versions) - 1
	v = s.versions[last]
	s.versions = s.versions[:last]
	s.typedTo = version{}
	return v, true
}
