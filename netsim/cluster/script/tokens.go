package script

// A token is a short value for a Put or an Append: A to Z, then Aa to Zz, then Aaa. It has no
// digit, so it differs from indexes and terms. Only its first letter is a capital, so a value
// such as "YZAaAb" splits into its tokens without a separator.

const (
	letters     = 'z' - 'a' + 1
	tokenLength = 6 // limit of a token in an action; its number fits into 32 bits
)

// Token returns the token with a number from 1: "A" to "Z", "Aa" to "Zz", "Aaa" and so on.
func Token(n int) string {
	// Tokens count like the columns of a spreadsheet: in base 26, without a digit for zero.
	var b []byte
	for ; n > 0; n = (n - 1) / letters {
		b = append([]byte{'a' + byte((n-1)%letters)}, b...)
	}
	if len(b) > 0 {
		b[0] -= 'a' - 'A'
	}
	return string(b)
}

// tokenNumber is the inverse of Token. It returns 0 for a text that is no token.
func tokenNumber(text string) (n int) {
	first := byte('A')
	for i := range len(text) {
		if i == tokenLength || text[i]-first >= letters {
			return 0
		}
		n = n*letters + int(text[i]-first) + 1
		first = 'a' // only the first letter is a capital
	}
	return n
}
