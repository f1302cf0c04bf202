package job

import (
	"slices"
	"strconv"
	"strings"
)

// Call is a position in the source files.
type Call struct {
	File     string // relative to the root
	Line     int    // 0 if it is unknown
	Function string // "" if it is unknown
}

// Position returns a text like "raft/log.go:12".
func (c Call) Position() string {
	if c.Line == 0 {
		return c.File
	}
	return c.File + ":" + strconv.Itoa(c.Line)
}

// String returns a text like "raft/log.go:12 (store)".
func (c Call) String() string {
	if c.Function == "" {
		return c.Position()
	}
	return c.Position() + " (" + c.Function + ")"
}

// Site has some calls of a stack, the innermost first.
type Site []Call

// String returns a text like "raft/log.go:12 (store) from raft/raft.go:80 (Start)". It is also the
// format of a site on a tape.
func (s Site) String() string {
	var calls []string
	for _, c := range s {
		calls = append(calls, c.String())
	}
	return strings.Join(calls, " from ")
}

// DecodeSite returns the site of an event. The format of recordings has it only as a text. Another
// text, such as tape.Copy, becomes a call without a line.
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
			c.Line, _ = strconv.Atoi(c.File[i+len(".go:"):]) // String wrote it
			c.File = c.File[:i+len(".go")]
		}
		s = append(s, c)
	}
	return s
}

// Contains reports whether the calls of part follow each other in s.
func (s Site) Contains(part Site) bool {
	for i := 0; i+len(part) <= len(s); i++ {
		if slices.Equal(s[i:i+len(part)], part) {
			return true
		}
	}
	return false
}
