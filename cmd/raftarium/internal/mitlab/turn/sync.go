package turn

import "sync"

// WaitGroup replaces sync.WaitGroup.
type WaitGroup struct{ sync.WaitGroup }

// Wait replaces [sync.WaitGroup.Wait].
func (g *WaitGroup) Wait() {
	defer newTicket().await()
	g.WaitGroup.Wait()
}

// Go replaces [sync.WaitGroup.Go].
func (g *WaitGroup) Go(f func()) { g.WaitGroup.Go(Go(f)) }

// Cond replaces sync.Cond, whose Wait would lock L before its turn.
type Cond struct {
	L       sync.Locker
	mu      sync.Mutex
	waiters []chan struct{}
}

// NewCond replaces sync.NewCond.
func NewCond(l sync.Locker) *Cond { return &Cond{L: l} }

// Wait replaces [sync.Cond.Wait].
func (c *Cond) Wait() {
	signal := make(chan struct{})
	c.mu.Lock()
	c.waiters = append(c.waiters, signal)
	c.mu.Unlock()
	c.L.Unlock()
	Receive(signal)
	c.L.Lock()
}

// Signal replaces [sync.Cond.Signal].
func (c *Cond) Signal() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.waiters) > 0 {
		close(c.waiters[0])
		c.waiters = c.waiters[1:]
	}
}

// Broadcast replaces [sync.Cond.Broadcast].
func (c *Cond) Broadcast() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, signal := range c.waiters {
		close(signal)
	}
	c.waiters = nil
}

// Map replaces sync.Map.
type Map struct{ sync.Map }

// Range replaces [sync.Map.Range].
func (m *Map) Range(f func(key, value any) bool) {
	var keys []any
	for key := range m.Map.Range {
		keys = append(keys, key)
	}
	for _, key := range arrange(keys) {
		if value, ok := m.Load(key); ok && !f(key, value) {
			return
		}
	}
}
