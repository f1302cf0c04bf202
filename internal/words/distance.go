package words

// Distance returns the edit distance between two words, counting insertions, deletions, substitutions and swaps of
// adjacent letters.
func Distance(from, to string) int {
	a, b := []rune(from), []rune(to)
	// Only the last three rows of the distance matrix are needed.
	before := make([]int, len(b)+1)
	last := make([]int, len(b)+1)
	row := make([]int, len(b)+1)
	for j := range last {
		last[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row[0] = i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			row[j] = min(last[j]+1, row[j-1]+1, last[j-1]+cost)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
		spare := before
		before, last = last, row
		row = spare
	}
	return last[len(b)]
}
