package article

// Model is a figure of the book in which the reader moves something. Its pictures and its sentence are those of one
// telling position, for paper and for a page without scripts.
type Model struct {
	// WrongRule and RaftRule are the labels of its switch, or "" if it has none.
	WrongRule, RaftRule string
	Wide, Narrow        string // svg elements
	Sentence            string // HTML
	// Table returns the script with the pictures of all positions.
	Table func() ([]byte, error)
}
