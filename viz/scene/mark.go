package scene

// Mark gives a blue frame to the things that an open card, or the current passage of the book, is about: servers,
// clients, messages, cells and operations. An operation gets a frame in each cell that has or had a copy of it.
//
// These frames replace the marks of Options.Subject. The Subject still determines the layout, so opening a card
// moves nothing.
//
// Mark is a function and not an exported field of Frame. Released programs can reach that type, so such a field
// could never change again.
func Mark(f *Frame, things []Thing) { f.marked = things }
