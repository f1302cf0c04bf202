package netsim

import "slices"

// messageDraws generates the random bits that determine each message's latency and faults.
//
// Identical messages on a link need different bits, or a lost request would be lost again on every retry. They're
// distinguished by send time, with ties broken by order. A counter per distinct message would also work, but the
// counters would grow with the run, and every clone would have to copy them.
type messageDraws struct {
	domain domainHash
	counts repeatCounter
}

func newMessageDraws(seed uint64) messageDraws {
	return messageDraws{domainMessage.hash(seed), newRepeatCounter()}
}

// next counts a message being sent now, and returns its random bits. Call it at most once per message.
func (d *messageDraws) next(from, to NodeID, digest uint64, now Time) uint64 {
	key := d.domain.key(linkID(from, to), digest)
	earlier := d.counts.count(uint64(key), now)
	return key.draw(occurrenceID(now, earlier))
}

func (d *messageDraws) clone(now Time) messageDraws {
	return messageDraws{d.domain, d.counts.clone(now)}
}

// linkID identifies a directed link in a random draw.
func linkID(from, to NodeID) uint64 { return uint64(from)<<32 | uint64(to) }

// occurrenceID distinguishes identical messages by their send time and by how many preceded them at that time.
func occurrenceID(at Time, earlier uint64) uint64 { return uint64(at)<<8 + earlier }

// repeatCounter counts the identical messages sent over each link at the current time.
//
// A message's fate is a hash of its link, content and send time (see rand.go). If S1 sent S2 the same heartbeat twice
// simultaneously, the two would always arrive or be lost together, so the hash also includes this count.
//
// The counter is a linear-probing hash table in which slots from earlier times count as free. It therefore never needs
// clearing, and its size depends on the peak number of simultaneous messages.
type repeatCounter struct {
	slots []messageCount // the length is a power of two
}

// messageCount is a slot in a repeatCounter. Its key is a hash of a message's link and content.
type messageCount struct {
	key   uint64
	until Time // send time plus one, so that a zero slot is free even at time 0
	times uint64
}

// isFree reports whether the slot is unused or left over from an earlier time.
func (m *messageCount) isFree(now Time) bool { return m.until != now+1 }

const (
	// initialSlots is enough for the typical number of simultaneous messages.
	initialSlots = 32
	// maxProbes is how many slots to try for a key before growing the table.
	maxProbes = 8
)

func newRepeatCounter() repeatCounter {
	return repeatCounter{make([]messageCount, initialSlots)}
}

// count records a message sent now, and returns how many with the same key preceded it at this time. Slots aren't freed
// until the clock advances, so if a key's home slot is free, the key isn't in the table.
func (c *repeatCounter) count(key uint64, now Time) uint64 {
	if slot := &c.slots[key&uint64(len(c.slots)-1)]; slot.isFree(now) {
		*slot = messageCount{key: key, until: now + 1, times: 1}
		return 0
	}
	return c.countSlow(key, now)
}

// countSlow implements count when the key's home slot is occupied.
func (c *repeatCounter) countSlow(key uint64, now Time) uint64 {
	slot := c.slot(key, now)
	for slot == nil {
		c.grow(now)
		slot = c.slot(key, now)
	}
	if slot.isFree(now) {
		*slot = messageCount{key: key, until: now + 1}
	}
	slot.times++
	return slot.times - 1
}

// slot returns the key's slot or a free one, or nil if probing finds neither.
func (c *repeatCounter) slot(key uint64, now Time) *messageCount {
	for i := range uint64(maxProbes) {
		if s := &c.slots[(key+i)&uint64(len(c.slots)-1)]; s.isFree(now) || s.key == key {
			return s
		}
	}
	return nil
}

// grow doubles the table until the current counts fit.
func (c *repeatCounter) grow(now Time) {
	old := *c
	size := 2 * len(old.slots)
	for !c.rehash(&old, now, size) {
		size *= 2
	}
}

// rehash copies the current counts into a new table of the given size, and reports whether they fit.
func (c *repeatCounter) rehash(old *repeatCounter, now Time, size int) bool {
	c.slots = make([]messageCount, size)
	for _, s := range old.slots {
		if s.isFree(now) {
			continue
		}
		slot := c.slot(s.key, now)
		if slot == nil {
			return false
		}
		*slot = s
	}
	return true
}

// clone returns a copy, shrunk to the initial size if all the counts are stale.
func (c *repeatCounter) clone(now Time) repeatCounter {
	if !slices.ContainsFunc(c.slots, func(s messageCount) bool { return !s.isFree(now) }) {
		return newRepeatCounter()
	}
	return repeatCounter{slices.Clone(c.slots)}
}
