// Package reload carries the state that lets a reloaded page continue the user's work.
//
// A link holds a run, but doesn't say which of its steps were the user's. The address bar adds that as a [State]. It
// passes through two public structs, link.Start and travel.Options, in a [Field] that isn't part of their API.
package reload

// State is the part of the page's own address that shared links omit.
type State struct {
	Changes    int    // how many times the user has changed actions or futures
	Base       string // the scenario before those changes, or "" if the link's own scenario will do
	Passed     int    // how many stops, from the first, have no question left to answer; 0 without a Base
	LeftLesson bool
}

// Field holds a value that only this module can reach. A struct embeds it under an unexported alias.
type Field[T any] struct{ value T }

func (f *Field[T]) pointer() *T { return &f.value }

// In returns the value of the Field that holder embeds, as in reload.In(&start).Changes.
func In[T any](holder interface{ pointer() *T }) *T { return holder.pointer() }
