package widget

// Store keeps the values of a panel beyond the end of the program.
type Store interface {
	// Load returns the value stored under key, or "" if there is none.
	Load(key string) string
	// Store saves value under key.
	Store(key, value string)
}
