package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// Completion is a finished client operation.
type Completion struct {
	Client  kv.ClientID
	Op      kv.Op
	Result  kv.Result
	Invoked netsim.Time
	At      netsim.Time
}

// completions keeps finished operations until World.TakeCompleted fetches them.
type completions struct {
	list     []Completion
	keepsAll bool // see Options.Completions; if false, only recent operations started by actions are kept
}

func (c *completions) wants(call *operation) bool { return c.keepsAll || call.byAction }

func (c *completions) add(done *Completion) {
	if !c.keepsAll && len(c.list) == script.MaxClients {
		c.list = slices.Delete(c.list, 0, 1)
	}
	c.list = append(c.list, *done)
}

// take returns the list and empties it. The result is valid until the next add.
func (c *completions) take() []Completion {
	done := c.list
	c.list = c.list[:0]
	return done
}

// keepAll keeps all operations from now on. It drops an incomplete list of earlier ones.
func (c *completions) keepAll() {
	if !c.keepsAll {
		*c = completions{keepsAll: true}
	}
}
