package scene

// Mark gives a blue frame to the things that a card, or a beat of the book, is about: servers, clients, messages,
// cells and operations. An operation has a frame in each cell that has or had a copy of it.
//
// These frames replace the marks of Options.Subject, which still determines the layout, so a card moves nothing.
// They are no field of Frame, because released programs can reach that type, and so its fields could never change again.
func Mark(f *Frame, things []Thing) { f.marked = things }
