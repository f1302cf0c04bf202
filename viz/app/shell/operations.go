package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/choices"
	"raftarium/viz/internal/widget"
)

// operation returns a function that makes the intent for an operation of clients.
func operation(choose func(choices.OperationIn) widget.Intent) func(*model) intent {
	return func(m *model) intent {
		return translate(choose(choices.OperationIn{Targets: m.choices(), World: m.player.World, Key: m.operations.Key()}))
	}
}

// operate starts operations of clients. After a rewind it also lets time run, because the user sees
// no effect until the requests travel.
type operate struct{ Action script.Action }

func (i operate) apply(m *model) {
	m.card = nil
	err := m.act(i.Action, "") // the toast reports an error
	if err == nil {
		m.resumeAfterRewind()
	}
}

// setFire sets the number of Appends per click.
type setFire int

func (i setFire) apply(m *model) { m.operations.Appends = int(i) }

// nextKey selects the next key for the operation buttons.
type nextKey struct{}

func (nextKey) apply(m *model) { m.operations.NextKey() }
