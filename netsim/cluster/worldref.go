package cluster

// worldRef is a pointer to a world that reflect.DeepEqual doesn't follow. Users compare views with DeepEqual, and the
// worlds of identical runs may compare unequal, for example because they contain functions.
//
// The slice is empty and hides the pointer in its spare capacity, where DeepEqual doesn't look.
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
