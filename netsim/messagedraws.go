package netsim

import "slices"

// messageDraws draws the random bits that decide the latency and the faults of each message.
//
// Equal messages on one link need different bits, or a lost request would be lost at each retry. The
// time tells them apart, and within one instant their order does. A counter for each distinct message
// would do the same, but it would grow with the run, and clones would copy it.
type messageDraws struct {
	domain domainHash
	counts sameInstantCounts
}

func newMessageDraws(seed uint64) messageDraws {
	return messageDraws{domainMessage.hash(seed), newSameInstantCounts()}
}

// next counts a message that is sent now, and returns its bits. Call it at most once for each message.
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

// occurrenceID identifies a message among equal ones, by its time and the number of earlier ones at that time.
func occurrenceID(at Time, earlier uint64) uint64 { return uint64(at)<<8 + earlier }

// sameInstantCounts counts equal messages over the same link at the current instant.
//
// The latency and the loss of a message are a hash of its link, its contents and the time: see rand.go. If S1
// sends the same heartbeat to S2 twice at one instant, both would always arrive together or be lost together.
// So the number of earlier equal messages is part of the hash too.
//
// The type is a hash table with linear probing, in which all slots of earlier instants count as free. So it
// is never cleared, and its size depends on the largest number of messages at one instant.
type sameInstantCounts struct {
	slots []messageCount // the length is a power of two
}

// messageCount is a slot of the table. It counts the messages with one key, which is a hash of their link
// and their contents.
type messageCount struct {
	key   uint64
	until Time // sending time plus one, so that a zero slot is free even at time 0
	times uint64
}

// isFree reports whether the slot is unused, or was used at an earlier instant.
func (m *messageCount) isFree(now Time) bool { return m.until != now+1 }

const (
	// initialSlots is enough for the usual number of messages at one instant.
	initialSlots = 32
	// maxProbes is the number of slots that a key can have, from its first slot on.
	maxProbes = 8
)

func newSameInstantCounts() sameInstantCounts {
	return sameInstantCounts{make([]messageCount, initialSlots)}
}

// count counts a message sent now, and returns the number of earlier ones with this key
// at this instant. No key leaves its slot within an instant. So if the first slot of a
// key is free, the key is not in the table.
func (c *sameInstantCounts) count(key uint64, now Time) uint64 {
	if slot := &c.slots[key&uint64(len(c.slots)-1)]; slot.isFree(now) {
		*slot = messageCount{key: key, until: now + 1, times: 1}
		return 0
	}
	return c.search(key, now)
}

// search implements count for a key whose first slot is in use.
func (c *sameInstantCounts) search(key uint64, now Time) uint64 {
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

// slot returns the slot of a key, or a free one for it, or nil if there is none.
func (c *sameInstantCounts) slot(key uint64, now Time) *messageCount {
	for i := range uint64(maxProbes) {
		if s := &c.slots[(key+i)&uint64(len(c.slots)-1)]; s.isFree(now) || s.key == key {
			return s
		}
	}
	return nil
}

// grow doubles the number of slots, repeatedly if the counts of the current instant do not fit.
func (c *sameInstantCounts) grow(now Time) {
	old := *c
	size := 2 * len(old.slots)
	for !c.refill(&old, now, size) {
		size *= 2
	}
}

// refill moves the counts of the current instant to a new table of the given size. It
// returns false if they do not fit.
func (c *sameInstantCounts) refill(old *sameInstantCounts, now Time, size int) bool {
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

// clone returns a copy. If there are no counts of the current instant, the copy has the
// initial size.
func (c *sameInstantCounts) clone(now Time) sameInstantCounts {
	if !slices.ContainsFunc(c.slots, func(s messageCount) bool { return !s.isFree(now) }) {
		return newSameInstantCounts()
	}
	return sameInstantCounts{slices.Clone(c.slots)}
}
