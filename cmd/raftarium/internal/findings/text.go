package findings

import (
	"fmt"
	"strings"

	"raftarium/internal/failure"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// NoFuture stands in for the 1-based future number when only one future is played.
const NoFuture = 0

// FuturePrefix returns "future N: ", or "" for NoFuture.
func FuturePrefix(future int) string {
	return words.Either(future == NoFuture, "", fmt.Sprintf("future %d: ", future))
}

// NoteLine formats a timestamped note, wrapped if it's for a terminal.
func NoteLine(n *cluster.Note, style failure.Style) string {
	at, rows := FormatTime(n.At), []string{failure.Sanitize(n.Text)}
	if style.Terminal {
		rows = failure.Wrap(n.Text, failure.Columns-len(at+"  "))
	}
	return at + "  " + strings.Join(rows, "\n  "+strings.Repeat(" ", len(at)))
}

// FormatTime formats t as fixed-width seconds, with microsecond precision so that it can be passed to --at.
func FormatTime(t netsim.Time) string { return fmt.Sprintf("%11.6fs", t.Duration().Seconds()) }
