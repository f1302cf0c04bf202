package article

// Model is an interactive figure in the book. The images and caption here show one representative state, for print and
// for browsers without JavaScript.
type Model struct {
	// WrongRule and RaftRule label the model's rule switch, if it has one.
	WrongRule, RaftRule string
	Wide, Narrow        string // svg elements
	Sentence            string // HTML
	// Table returns a script containing the images for every state.
	Table func() ([]byte, error)
}
