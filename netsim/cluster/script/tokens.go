package script

// A token is a short value for a Put or Append: A to Z, then Aa to Zz, then Aaa. Tokens contain no digits, so they
// can't be confused with indexes or terms. Only the first letter is a capital, so a value like "YZAaAb" can be split
// without separators.

const (
	letters        = 'z' - 'a' + 1
	maxTokenLength = 6 // longest token in an action; keeps its number within 32 bits
)

// Token returns the nth token, counting from 1: "A" to "Z", "Aa" to "Zz", "Aaa" and so on.
func Token(n int) string {
	// Tokens count like spreadsheet columns: in base 26, without a digit for zero.
	var b []byte
	for ; n > 0; n = (n - 1) / letters {
		b = append([]byte{'a' + byte((n-1)%letters)}, b...)
	}
	if len(b) > 0 {
		b[0] -= 'a' - 'A'
	}
	return string(b)
}

// tokenNumber is the inverse of Token. It returns 0 if text isn't a token.
func tokenNumber(text string) (n int) {
	first := byte('A')
	for i := range len(text) {
		if i == maxTokenLength || text[i]-first >= letters {
			return 0
		}
		n = n*letters + int(text[i]-first) + 1
		first = 'a' // only the first letter is a capital
	}
	return n
}
