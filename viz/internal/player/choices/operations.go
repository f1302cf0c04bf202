package choices

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file implements the buttons that start client operations. Each write's value is a token: "A", "B", and so on.
// Tokens are unique within a future, so the user can follow one letter through the messages and logs.

// NoClients is the message shown if the user requests an operation when there are no clients.
const NoClients = "There are no clients. Add some with the Clients slider, under More."

// keys lists the keys that the operation buttons can use.
var keys = [...]string{"x", "y", "z"}

// Operations holds the user's settings for the operation buttons.
type Operations struct {
	Appends int // per click
	key     int // index in keys
}

// DefaultOperations returns the settings that the program starts with.
func DefaultOperations() Operations { return Operations{Appends: 5} }

// Key returns the key that the buttons use.
func (c *Operations) Key() string { return keys[c.key] }

// NextKey cycles to the next key.
func (c *Operations) NextKey() { c.key = (c.key + 1) % len(keys) }

// OperationIn holds the state needed to build an operation.
type OperationIn struct {
	Targets In
	World   *cluster.Session
	Key     string
}

// Append returns an intent for [In.Client] to append a new token.
func (in OperationIn) Append() widget.Intent { return in.send(kv.Append) }

// Put returns an intent for [In.Client] to put a new token.
func (in OperationIn) Put() widget.Intent { return in.send(kv.Put) }

// Get returns an intent for [In.Client] to read the key.
func (in OperationIn) Get() widget.Intent { return in.send(kv.Get) }

func (in OperationIn) send(kind kv.Kind) widget.Intent {
	client := in.Targets.Client()
	if client == 0 {
		return widget.Say{Text: NoClients}
	}
	op := kv.Op{Kind: kind, Key: in.Key}
	if kind != kv.Get {
		op.Value = FreeTokens(in.World, 1)
	}
	return StartOperations{script.Do{Client: client, Op: op}}
}

// Fire returns an intent for several clients to append at once.
func (in OperationIn) Fire() widget.Intent {
	if in.Targets.View.Active == 0 {
		return widget.Say{Text: NoClients}
	}
	n := in.Targets.AppendsPerClick()
	return StartOperations{script.Fire{N: n, Key: in.Key, From: FreeTokens(in.World, n)}}
}

// LoseReply returns an intent to drop the next reply to a client.
func (in OperationIn) LoseReply() widget.Intent {
	switch {
	case in.Targets.View.Active == 0:
		return widget.Say{Text: NoClients}
	case in.World.LosesReply():
		return widget.Say{Text: "The next reply is already going to be lost."}
	}
	return script.LoseReply{}
}

// NextLoad returns an intent to cycle to the next workload.
func (in OperationIn) NextLoad() widget.Intent {
	switch in.Targets.View.Load.Workload {
	case script.NoWorkload:
		return Load(script.Appends)
	case script.Appends:
		return Load(script.Mixed)
	}
	return Load(script.NoWorkload)
}

// Load returns the action that starts workload w on all the buttons' keys, or stops it if w is NoWorkload. Under a
// workload, clients start operations by themselves.
func Load(w script.Workload) script.Action {
	if w == script.NoWorkload {
		return script.Load{Workload: w}
	}
	return script.Load{Workload: w, Keys: len(keys)}
}

// FreeTokens returns the first of n consecutive tokens that no action in the current future writes. They're derived
// from the run, so they stay unique after time travel or reopening a file.
func FreeTokens(world *cluster.Session, n int) string {
	used := map[string]bool{}
	for _, step := range world.Performed() {
		recordTokens(used, step.Action)
	}
	for _, step := range world.Ahead() {
		recordTokens(used, step.Action)
	}

	// Tokens are numbered from 1. Slide the range past each token that's in use.
	first := 1
	for i := 1; i < first+n; i++ {
		if used[script.Token(i)] {
			first = i + 1
		}
	}
	return script.Token(first)
}

// recordTokens adds the values that an action writes to used.
func recordTokens(used map[string]bool, a script.Action) {
	switch a := script.Final(a).(type) {
	case script.Do:
		used[a.Op.Value] = true
	case script.Fire:
		for i := range a.N {
			used[a.Token(i)] = true
		}
	}
}

// LoseLabel labels the button that drops the next reply.
const LoseLabel = "Lose a reply"

// LoseButton returns the "Lose a reply" button, for the command bar or the More panel.
func LoseButton(commands *widget.Commands, v *cluster.View) ui.Button {
	b := commands.Button("lose", LoseLabel)
	b.Disabled = v.Active == 0
	return b
}
