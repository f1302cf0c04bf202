// Package sliceutil adds a filter to the standard package slices.
package sliceutil

// Filter returns a new slice of the elements that satisfy keep, in their original order, or nil if there are none.
func Filter[E any](list []E, keep func(E) bool) []E {
	var kept []E
	for _, element := range list {
		if keep(element) {
			kept = append(kept, element)
		}
	}
	return kept
}
