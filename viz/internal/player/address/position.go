package address

import (
	"fmt"
	"strings"
	"time"

	"raftarium/internal/format/link"
)

// A saved file ends with a comment that says where the playhead was in the file's current future:
//
//	# position: at=1.5s event=420
//
// It can't stand at the top, where a comment is the scenario's title. It has no digest, because users edit these files.
const positionPrefix = "# position: "

// positionComment returns the comment for l's time and event.
func positionComment(l link.Start) string {
	return fmt.Sprintf("%sat=%s event=%d\n", positionPrefix, strings.Replace(l.At.String(), "µ", "u", 1), l.Events)
}

// SavedPosition returns the time and the event count in a scenario's position comment. ok is false if the scenario has
// no valid one.
func SavedPosition(scenario string) (at time.Duration, events uint64, ok bool) {
	start := strings.LastIndex(scenario, positionPrefix)
	if start < 0 {
		return 0, 0, false
	}
	line, _, _ := strings.Cut(scenario[start+len(positionPrefix):], "\n")
	l, err := link.Parse(strings.Join(strings.Fields(line), "&")) // the keys are a link's
	return l.At, l.Events, err == nil && l.Events > 0
}
