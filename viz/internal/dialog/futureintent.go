package dialog

import (
	"strconv"

	"raftarium/netsim/cluster/travel"
	"raftarium/viz/internal/widget"
)

// FutureIntent returns the intent of a button in the list of futures, even if it's scrolled out of view, or nil if id
// is no such button.
func FutureIntent(run *travel.Run, id string) widget.Intent {
	for i, f := range run.Futures() {
		switch number := strconv.Itoa(i + 1); id {
		case "switch/" + number:
			return widget.Closing{Intent: widget.SwitchFuture{Future: f}}
		case "rename/" + number:
			return RenameFuture{f}
		case "delete/" + number:
			return DeleteFuture{f}
		}
	}
	return nil
}
