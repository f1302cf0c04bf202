package check

// A Get without a log entry may return any value that its key had while the Get was outstanding. So the
// witness keeps the values that the last versionsKept writes have replaced. If an outstanding Get began
// before those writes, the witness keeps more, up to maxVersions.
const (
	versionsKept = 256
	maxVersions  = 1 << 17
)

// version is a former value of a key.
type version struct {
	key   int
	val   digest
	until uint64 // tick of the write that replaced it
}

// versionRing has the values that were replaced last, of all keys.
type versionRing struct {
	// ring is nil as long as no Get needs it. From the position oldest on, and around the end, until does not
	// decrease. So the unused places come first, because they are zero.
	ring   []version
	oldest int
}

func (r *versionRing) enabled() bool { return r.ring != nil }

func (r *versionRing) enable() {
	if !r.enabled() {
		r.ring = make([]version, versionsKept)
	}
}

// add stores a replaced value. It overwrites the oldest one, unless a Get that began at the tick oldestGet may have
// read that.
func (r *versionRing) add(v version, oldestGet uint64) {
	if len(r.ring) < maxVersions && r.ring[r.oldest].until > oldestGet {
		r.grow()
	}
	r.ring[r.oldest] = v
	r.oldest = (r.oldest + 1) % len(r.ring)
}

// grow doubles the ring. For example, [c a b] with the oldest version a becomes [_ _ _ a b c].
func (r *versionRing) grow() {
	grown := make([]version, len(r.ring), 2*len(r.ring))
	grown = append(grown, r.ring[r.oldest:]...)
	grown = append(grown, r.ring[:r.oldest]...)
	*r = versionRing{ring: grown}
}

// hadValue reports whether a key had a value that was replaced after the given tick, as far
// as the versions go back.
func (r *versionRing) hadValue(key int, val digest, since uint64) bool {
	for i := len(r.ring) - 1; i >= 0; i-- { // from the latest to the oldest
		v := &r.ring[(r.oldest+i)%len(r.ring)]
		if v.until <= since {
			return false
		}
		if v.key == key && v.val == val {
			return true
		}
	}
	return false
}
