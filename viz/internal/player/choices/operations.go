package choices

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// This file has the buttons that make clients send operations. Each write gets a token as its value: "A", "B", and so
// on. No two writes of a future share a token, so the user can follow one letter through the messages and the logs.

// NoClients is the answer to an operation in a run without clients.
const NoClients = "There are no clients: add some with the slider Clients."

// keys are the keys for the operation buttons.
var keys = [...]string{"x", "y", "z"}

// Operations has the user's choices for the operations.
type Operations struct {
	Appends int // per click
	key     int // index in keys
}

// FirstOperations returns the choices at the start of the program.
func FirstOperations() Operations { return Operations{Appends: 5} }

// Key returns the key that the buttons use.
func (c *Operations) Key() string { return keys[c.key] }

// NextKey selects the next key, in rotation.
func (c *Operations) NextKey() { c.key = (c.key + 1) % len(keys) }

// OperationIn has all that determines an operation.
type OperationIn struct {
	Targets In
	World   *cluster.Session
	Key     string
}

// Append lets the client of [In.Client] append a new value.
func (in OperationIn) Append() widget.Intent { return in.send(kv.Append) }

// Put lets that client put a new value.
func (in OperationIn) Put() widget.Intent { return in.send(kv.Put) }

// Get lets that client get the value.
func (in OperationIn) Get() widget.Intent { return in.send(kv.Get) }

// send returns the intent that lets the client of [In.Client] begin an operation on in.Key.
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

// Fire lets several clients append at once.
func (in OperationIn) Fire() widget.Intent {
	if in.Targets.View.Active == 0 {
		return widget.Say{Text: NoClients}
	}
	n := in.Targets.Firing()
	return StartOperations{script.Fire{N: n, Key: in.Key, From: FreeTokens(in.World, n)}}
}

// LoseReply loses the next reply.
func (in OperationIn) LoseReply() widget.Intent {
	switch {
	case in.Targets.View.Active == 0:
		return widget.Say{Text: NoClients}
	case in.World.LosesReply():
		return widget.Say{Text: "The next reply will be lost already."}
	}
	return script.LoseReply{}
}

// NextLoad selects the next workload, in rotation.
func (in OperationIn) NextLoad() widget.Intent {
	switch in.Targets.View.Load.Workload {
	case script.NoWorkload:
		return Load(script.Appends)
	case script.Appends:
		return Load(script.Mixed)
	}
	return Load(script.NoWorkload)
}

// Load returns the action that starts a workload on all keys of the buttons, or ends it. Under a workload, the clients
// begin operations by themselves.
func Load(w script.Workload) script.Action {
	if w == script.NoWorkload {
		return script.Load{Workload: w}
	}
	return script.Load{Workload: w, Keys: len(keys)}
}

// FreeTokens returns the first of n successive tokens that no action of the current future writes.
// They follow from the run, so they stay unique after time travel and in a file that is opened again.
func FreeTokens(world *cluster.Session, n int) string {
	used := map[string]bool{}
	for _, step := range world.Performed() {
		recordTokens(used, step.Action)
	}
	for _, step := range world.Ahead() {
		recordTokens(used, step.Action)
	}

	// Tokens count from 1. Each used one moves the range past it.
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

// LoseLabel is the label of the button that loses the next reply.
const LoseLabel = "Lose a reply"

// LoseButton returns that button, for the bar of commands or for the panel More.
func LoseButton(commands *widget.Commands, v *cluster.View) ui.Button {
	b := commands.Button("lose", LoseLabel)
	b.Disabled = v.Active == 0
	return b
}
