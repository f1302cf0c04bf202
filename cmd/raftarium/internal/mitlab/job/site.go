package job

import (
	"slices"
	"strconv"
	"strings"
)

// Call is a source position.
type Call struct {
	File     string // relative to the root
	Line     int    // 0 if unknown
	Function string // "" if unknown
}

// Position formats c like "raft/log.go:12".
func (c Call) Position() string {
	if c.Line == 0 {
		return c.File
	}
	return c.File + ":" + strconv.Itoa(c.Line)
}

// String formats c like "raft/log.go:12 (store)".
func (c Call) String() string {
	if c.Function == "" {
		return c.Position()
	}
	return c.Position() + " (" + c.Function + ")"
}

// Site is a partial call stack, innermost call first.
type Site []Call

// String formats s like "raft/log.go:12 (store) from raft/raft.go:80 (Start)". Tapes store sites in this format.
func (s Site) String() string {
	var calls []string
	for _, c := range s {
		calls = append(calls, c.String())
	}
	return strings.Join(calls, " from ")
}

// DecodeSite parses an event's site, which recordings store only as text. Any other string, such as tape.Copy, becomes
// a call without a line.
func DecodeSite(text string) (s Site) {
	for text != "" {
		var call string
		call, text, _ = strings.Cut(text, ") from ")
		c := Call{File: call}
		if i := strings.LastIndex(call, " ("); i >= 0 {
			c.File = call[:i]
			c.Function = strings.TrimSuffix(call[i+len(" ("):], ")")
		}
		if i := strings.LastIndex(c.File, ".go:"); i >= 0 {
			c.Line, _ = strconv.Atoi(c.File[i+len(".go:"):]) // written by String
			c.File = c.File[:i+len(".go")]
		}
		s = append(s, c)
	}
	return s
}

// Contains reports whether part occurs contiguously in s.
func (s Site) Contains(part Site) bool {
	for i := 0; i+len(part) <= len(s); i++ {
		if slices.Equal(s[i:i+len(part)], part) {
			return true
		}
	}
	return false
}
