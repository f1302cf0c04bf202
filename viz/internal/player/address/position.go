package address

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/internal/format/link"
	"raftarium/internal/plaintext"
	"raftarium/internal/words"
)

// A saved file ends with a comment that says where the playhead was in the file's current future:
//
//	# position: at=1.5s event=420 about=electable:s3
//
// It can't stand at the top, where a comment is the scenario's title. It has no digest, because users edit these files.
const positionPrefix = "# position: "

// positionComment returns the comment for l's time, event and open card.
func positionComment(l link.Start) string {
	comment := fmt.Sprintf("%sat=%s event=%d", positionPrefix, strings.Replace(l.At.String(), "µ", "u", 1), l.Events)
	if l.About != "" {
		comment += " about=" + l.About
	}
	return comment + "\n"
}

// withoutPositionComment returns a scenario without the position that was saved with it.
func withoutPositionComment(scenario string) string {
	var kept strings.Builder
	for line := range strings.Lines(scenario) {
		if !strings.HasPrefix(line, positionPrefix+"at=") {
			kept.WriteString(line)
		}
	}
	return strings.TrimRight(kept.String(), "\n") + "\n"
}

// SavedPosition returns the time, the event count and the open card in a scenario's last position comment, or the zero
// value if it has none. Only the time is required. A comment whose value doesn't begin with "at=" is just a comment.
func SavedPosition(scenario string) (position link.Start, err error) {
	for i, line := range slices.Backward(strings.Split(scenario, "\n")) {
		_, comment, _ := strings.Cut(line, "#")
		name, value := plaintext.CutDirective(comment)
		value = strings.ToLower(value)
		if name != "position" || !strings.HasPrefix(strings.Join(strings.Fields(value), ""), "at=") {
			continue
		}
		if position, ok := parsePosition(value); ok {
			return position, nil
		}
		return link.Start{}, fmt.Errorf("line %d: found the position %q, but expected one like “at=1.5s” or “at=1.5s event=420”", i+1, words.Head(value, 40))
	}
	return link.Start{}, nil
}

// parsePosition parses the value of a position comment, whatever its spacing.
func parsePosition(value string) (position link.Start, ok bool) {
	value, _, _ = strings.Cut(value, "#")
	value, position.About, _ = strings.Cut(strings.Join(strings.Fields(value), ""), "about=")
	at, events, hasEvents := strings.Cut(value, "event=")
	var err error
	if position.At, err = time.ParseDuration(strings.TrimPrefix(at, "at=")); err != nil || position.At < 0 {
		return position, false
	}
	if hasEvents {
		position.Events, err = strconv.ParseUint(events, 10, 64)
	}
	return position, err == nil
}
