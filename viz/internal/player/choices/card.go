package choices

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// CardActions returns the buttons of the card that opens when the user selects a server. A running server always has the
// same four, so that none moves when its role changes. A button that is impossible now has no intent, which disables it.
// A name such as "crash" is the command whose keyboard shortcut the button has. Restart shares the key of Crash.
func (in In) CardActions(id raft.ID) []widget.Item {
	s := in.View.Server(id)
	if s == nil {
		return nil
	}
	if !s.Up {
		return []widget.Item{actionItem("Restart", "crash", script.Restart{Servers: Only(id)})}
	}

	crash := actionItem("Crash", "crash", script.Crash{Servers: Only(id)})
	timeout := widget.Item{Label: "Time out", Command: "timeout"}
	if s.Election.Running && !s.Paused { // a leader has no election timer
		timeout.Intent = script.Timeout{Servers: Only(id)}
	}

	isolate := widget.Item{Label: "Isolate", Command: "isolate"}
	if len(in.View.Servers) > 1 {
		isolate.Intent = script.Isolate{Servers: Only(id)}
	}
	pause := actionItem("Pause", "pause", script.Pause{Servers: Only(id)})
	if s.Paused {
		pause = actionItem("Resume", "pause", script.Resume{Servers: Only(id)})
	}
	return []widget.Item{crash, timeout, isolate, pause}
}

// cardCommands are the commands that the cards have as buttons.
var cardCommands = []string{"crash", "timeout", "isolate", "pause", "append", "put", "get", "drop"}

// OtherActions is [In.Menu] for a server, a client or a message, without the entries that its card makes needless.
func (in In) OtherActions(t scene.Thing, further []widget.Item) []widget.Item {
	return slices.DeleteFunc(in.Menu(t, further), func(item widget.Item) bool {
		_, opensCard := item.Intent.(Freeze)
		return opensCard || slices.Contains(cardCommands, item.Command)
	})
}
