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

// Interner assigns consecutive indexes to distinct values, starting at 0. The scripts of films and models use it
// to store each element once.
type Interner[T comparable] struct {
	Values  []T
	numbers map[T]int
}

// Intern returns value's index in Values, adding it if necessary.
func (n *Interner[T]) Intern(value T) int {
	number, known := n.numbers[value]
	if !known {
		if n.numbers == nil {
			n.numbers = map[T]int{}
		}
		number = len(n.Values)
		n.numbers[value] = number
		n.Values = append(n.Values, value)
	}
	return number
}
