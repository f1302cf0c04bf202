package shell

import (
	"raftarium/kv"
	"raftarium/netsim/cluster/script"
)

// operations determines the operations that the buttons send.
type operations struct {
	fireN int // Appends per click
	key   int // index in keyNames
}

// setFire sets the number of Appends per click.
type setFire struct{ N int }

func (i setFire) apply(m *model) { m.fireN = min(max(i.N, 1), maxFire) }

// nextKey selects the next key for the operation buttons.
type nextKey struct{}

func (nextKey) apply(m *model) { m.key = (m.key + 1) % len(keyNames) }

// keyNames are the keys for the operation buttons.
var keyNames = [...]string{"x", "y", "z"}

// maxFire is the maximum number of Appends per click.
const maxFire = 20

const noClients = "There are no clients: add some with the slider Clients."

// operation returns a function that makes the subject client send an operation on the chosen key.
func operation(kind kv.Kind) func(*model) intent {
	return func(m *model) intent {
		c := m.choices().Client()
		if c == 0 {
			return Say{noClients}
		}
		op := kv.Op{Kind: kind, Key: m.keyName()}
		if kind != kv.Get {
			op.Value = m.freeTokens(1)
		}
		return operate{script.Do{Client: c, Op: op}}
	}
}

// fire returns the intent that lets several clients append at once.
func fire(m *model) intent {
	if m.view.Active == 0 {
		return Say{noClients}
	}
	n := m.choices().Firing()
	return operate{script.Fire{N: n, Key: m.keyName(), From: m.freeTokens(n)}}
}

// freeTokens returns the first of n successive tokens that no action of the current future writes.
// They follow from the run, so they stay unique after time travel and in a file that is opened again.
func (m *model) freeTokens(n int) string {
	used := map[string]bool{}
	note := func(a script.Action) {
		switch a := script.Final(a).(type) {
		case script.Do:
			used[a.Op.Value] = true
		case script.Fire:
			for i := range a.N {
				used[a.Token(i)] = true
			}
		}
	}
	for _, st := range m.player.World.Performed() {
		note(st.Action)
	}
	for _, st := range m.player.World.Ahead() {
		note(st.Action)
	}
	first := 1
	for i := 1; i < first+n; i++ {
		if used[script.Token(i)] {
			first = i + 1
		}
	}
	return script.Token(first)
}

func (m *model) keyName() string { return keyNames[m.key] }

func nextLoad(w script.Workload) script.Workload {
	switch w {
	case script.NoWorkload:
		return script.Appends
	case script.Appends:
		return script.Mixed
	}
	return script.NoWorkload
}

func loadIntent(w script.Workload) intent {
	if w == script.NoWorkload {
		return act{Action: script.Load{Workload: w}}
	}
	return act{Action: script.Load{Workload: w, Keys: len(keyNames)}}
}

// loseReply returns the intent that loses the next reply.
func loseReply(m *model) intent {
	switch {
	case m.view.Active == 0:
		return Say{noClients}
	case m.player.World.LosesReply():
		return Say{"The next reply will be lost already."}
	}
	return act{Action: script.LoseReply{}}
}
