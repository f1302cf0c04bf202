package scene

// Mark makes the stage of f mark the servers, clients and messages that a beat of the book is about. They are no
// field of Frame, because released programs can reach that type, and so its fields could never change again.
func Mark(f *Frame, things []Thing) { f.marked = things }
