package shell

import (
	"strconv"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
)

// operations determines the operations that the buttons send.
type operations struct {
	fireN int // Appends per click
	key   int // index in keyNames
	count int // number of values written so far, so that each value is new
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
		c := m.asker()
		if c == 0 {
			return Say{noClients}
		}
		op := kv.Op{Kind: kind, Key: m.keyName()}
		if kind != kv.Get {
			op.Value = strconv.Itoa(m.count + 1)
		}
		return operate{script.Do{Client: c, Op: op}}
	}
}

// operate performs an operation like act, and advances the counter of written values.
type operate struct{ do script.Do }

func (i operate) apply(m *model) {
	if i.do.Op.Kind != kv.Get {
		m.count++
	}
	act{Action: i.do}.apply(m)
}

func (m *model) keyName() string { return keyNames[m.key] }

// firing returns the number of Appends per click: at most one for each client.
func (m *model) firing() int { return min(m.fireN, max(m.view.Active, 1)) }

func nextLoad(w script.Workload) script.Workload {
	switch w {
	case script.NoWorkload:
		return script.Appends
	case script.Appends:
		return script.Mixed
	}
	return script.NoWorkload
}

// nextReads returns the read mode after the present one, in rotation.
func (m *model) nextReads() kv.Reads { return (m.view.Reads + 1) % (kv.ReadsByLease + 1) }

func loadIntent(w script.Workload) intent {
	if w == script.NoWorkload {
		return act{Action: script.Load{Workload: w}}
	}
	return act{Action: script.Load{Workload: w, Keys: len(keyNames)}}
}
