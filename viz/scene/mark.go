package scene

// Mark outlines in blue the things that an open card or the current book passage refers to: servers, clients, messages,
// cells and operations. An operation is outlined in every cell that holds or once held a copy of it.
//
// These outlines replace the marks for Options.Subject. The Subject still determines the layout, so opening a card
// doesn't move anything.
//
// Mark isn't a field of Frame because that type is reachable from the public API, so the field could never change.
func Mark(f *Frame, things []Thing) { f.marked = things }
