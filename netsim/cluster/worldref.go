package cluster

// worldRef points to a world, but reflect.DeepEqual does not follow it. Users compare the views of two runs in that
// way, and equal runs may have different worlds, for example because a world has functions.
//
// The slice is empty, and the pointer is its spare capacity. DeepEqual compares slices only up to their length.
type worldRef []*World

func (r *worldRef) set(w *World) {
	if r.get() != w {
		*r = worldRef{w}[:0] // a new array, because copies of the view share the old one
	}
}

// get returns the world, or nil.
func (r *worldRef) get() *World {
	if cap(*r) == 0 {
		return nil
	}
	return (*r)[:1][0]
}
