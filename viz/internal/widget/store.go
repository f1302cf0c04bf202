package widget

// Store is a key-value store that persists after the program exits.
type Store interface {
	// Load returns the value stored under key, or "" if there is none.
	Load(key string) string
	// Store saves value under key.
	Store(key, value string)
}
