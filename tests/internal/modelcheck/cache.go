package modelcheck

import (
	"fmt"
	"math/bits"

	"raftarium/raft"
)

// cache numbers the facts and steps, and remembers the result of each step. A model with millions of states has only
// thousands of different servers, so the search spends little time in the machines.
type cache struct {
	model   *Model
	servers map[string]*sharedServer // by encoding

	facts        []fact
	factNumbers  map[fact]int
	messages     factSet // the facts of type sent
	observations factSet // all other facts, which the checks read

	// The first localSteps steps need no message. After them, step localSteps+n delivers fact n, if that is a message.
	steps      []Step
	localSteps int
}

// sharedServer is one state of a server. Many states of the cluster point to it, so its server never takes a step.
type sharedServer struct {
	server  *server
	onDisk  diskSummary
	results []*transition // by step number; nil until it's needed
}

// transition is the result of a step.
type transition struct {
	to    *sharedServer // nil if the step is impossible or leaves the model's bounds
	facts factSet
}

func newCache(m *Model) *cache {
	c := &cache{model: m, servers: map[string]*sharedServer{}, factNumbers: map[fact]int{}}
	for i := range raft.ID(clusterSize) {
		c.steps = append(c.steps, m.stepsOf(i+1)...)
	}
	c.localSteps = len(c.steps)
	return c
}

// share returns the one shared server that equals s. The caller must not change s afterwards.
func (c *cache) share(s *server) *sharedServer {
	key := s.encode()
	if c.servers[key] == nil {
		c.servers[key] = &sharedServer{server: s, onDisk: s.disk.summary()}
	}
	return c.servers[key]
}

func (c *cache) number(f fact) int {
	if n, ok := c.factNumbers[f]; ok {
		return n
	}
	n := len(c.facts)
	if n == maxFacts {
		panic(fmt.Sprintf("the model %q has more than %d facts: tighten its bounds, or raise maxFacts", c.model.Name, n))
	}
	c.facts = append(c.facts, f)
	c.factNumbers[f] = n

	var delivery Step
	if message, ok := f.(sent); ok {
		delivery = deliveryOf(message)
		c.messages.add(n)
	} else {
		c.observations.add(n)
	}
	c.steps = append(c.steps, delivery)
	return n
}

func (c *cache) setOf(facts []fact) (set factSet) {
	for _, f := range facts {
		set.add(c.number(f))
	}
	return set
}

// result returns what happens if a server takes the step with this number.
func (c *cache) result(from *sharedServer, step int) *transition {
	for len(from.results) <= step {
		from.results = append(from.results, nil)
	}
	if from.results[step] == nil {
		from.results[step] = c.compute(from.server, c.steps[step])
	}
	return from.results[step]
}

func (c *cache) compute(from *server, step Step) *transition {
	if !from.canTake(step) {
		return &transition{}
	}
	s := from.clone()
	facts := s.take(step)
	if !c.model.allows(s.status()) {
		return &transition{}
	}
	return &transition{to: c.share(s), facts: c.setOf(facts)}
}

// maxFacts limits the number of different facts in all the executions of a model.
const maxFacts = 512

// factSet is a bitmask of facts, which the cache numbers.
type factSet [maxFacts / 64]uint64

func (s *factSet) add(n int) { s[n/64] |= 1 << (n % 64) }

func (s *factSet) has(n int) bool { return s[n/64]&(1<<(n%64)) != 0 }

func (s *factSet) addAll(other *factSet) {
	for i := range s {
		s[i] |= other[i]
	}
}

func (s *factSet) hasAll(other *factSet) bool {
	for i := range s {
		if other[i]&^s[i] != 0 {
			return false
		}
	}
	return true
}

func (s *factSet) intersection(other *factSet) (both factSet) {
	for i := range s {
		both[i] = s[i] & other[i]
	}
	return both
}

// all yields the facts' numbers in increasing order.
func (s *factSet) all(yield func(int) bool) {
	for i, word := range s {
		for ; word != 0; word &= word - 1 {
			if !yield(64*i + bits.TrailingZeros64(word)) {
				return
			}
		}
	}
}
