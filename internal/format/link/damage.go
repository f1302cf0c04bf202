package link

import (
	"encoding/hex"
	"net/url"
	"strings"
)

// Links travel through Markdown, mail and chat. These add backslashes, turn "&" into "&amp;", drop a link's last
// underscores, or include the punctuation that follows it. Each value is cleaned by itself, because the same characters
// are part of a handwritten scenario such as "s=at 1s put c1 x hi!".

// cutPair splits one of a fragment's key=value pairs and cleans it. isLast is true for the pair at the link's end.
func cutPair(pair string, isLast bool) (key, value string, hasValue bool) {
	for strings.HasPrefix(pair, "amp;") { // a link may have been escaped for HTML more than once
		pair = pair[len("amp;"):]
	}
	key, value, hasValue = strings.Cut(pair, "=")

	switch {
	case isPackedKey(key) || key == "title": // see cutBase64
		return key, value, hasValue
	case key == "open": // a name may end in punctuation, and only the library knows whether this one does
		return key, value, hasValue
	}

	value = strings.ReplaceAll(value, `\_`, "_")
	switch {
	case !isLast:
		return strings.TrimSuffix(key, `\`), strings.TrimSuffix(value, `\`), hasValue // Markdown's "\&"
	case !hasValue:
		return trimPunctuation(key), "", false
	case isNumericKey(key) && trimPunctuation(value) == "": // it's invalid either way, and the error quotes it
		return key, value, true
	case key == "view" && strings.Count(value, ":") >= 3:
		// It ends in a key of the service, such as "a-" or "hi%21". So only remove what Encode would have escaped, a
		// full stop, and the escapes that a browser adds.
		kept := trimPunctuation(value)
		end := browserEscapes.Replace(value[len(kept):])
		return key, kept + strings.TrimRight(end, sentenceEnd), true
	}
	return key, trimPunctuation(value), true
}

func isNumericKey(key string) bool {
	return key == "at" || key == "until" || key == "event" || key == "step"
}

// sentenceEnd lists the characters that often follow a link in a sentence.
const sentenceEnd = ".,;!?)]>*'\"`”’…"

// browserEscapes undoes a browser's escapes of the characters in sentenceEnd.
var browserEscapes = strings.NewReplacer("%22", `"`, "%3E", ">", "%60", "`", "%E2%80%9D", "”", "%E2%80%99", "’", "%E2%80%A6", "…")

// trimPunctuation removes everything after the last ASCII letter or digit of a percent-encoded value. A browser encodes
// some of the characters that may follow a link, such as a closing quote.
func trimPunctuation(value string) string {
	for value != "" {
		start := len(value) - 1
		last := value[start]
		if escape := len(value) - len("%22"); escape >= 0 && value[escape] == '%' {
			if decoded, err := hex.DecodeString(value[escape+1:]); err == nil {
				start = escape
				last = decoded[0]
			}
		}
		if strings.IndexByte(capitals+smallLetters+numerals, last) >= 0 {
			break
		}
		value = value[:start]
	}
	return value
}

// cutBase64 splits value after its leading base64url characters, once any escapes of URLs and Markdown are gone.
func cutBase64(value string) (word, rest string) {
	if text, err := url.PathUnescape(value); err == nil {
		value = text
	}
	value = strings.ReplaceAll(value, `\`, "")
	rest = strings.TrimLeft(value, alphabet)
	return value[:len(value)-len(rest)], rest
}

// looksPacked reports whether a value that doesn't unpack was packed before it was damaged. Otherwise it's handwritten.
// word and rest come from cutBase64.
func looksPacked(word, rest string) bool {
	isOneWord := word != "" && strings.Trim(rest, sentenceEnd+"=") == ""
	if isOneWord {
		return true
	}

	// A line break may have left only a short piece at the start.
	second, _ := cutBase64(strings.TrimLeft(rest, " \t\r\n>.…"))
	return looksRandom(word) || looksRandom(second)
}

// looksRandom reports whether word is a long mix of capitals, small letters and digits. Compressed data is, whereas
// keywords, labels, timestamps and the bars of a diagram aren't.
func looksRandom(word string) bool {
	const minLength = 20
	count := func(letters string) (n int) {
		for i := range len(word) {
			if strings.IndexByte(letters, word[i]) >= 0 {
				n++
			}
		}
		return n
	}
	fifth := len(word) / 5 // half the expected number of each case
	return len(word) >= minLength && count(capitals) > fifth && count(smallLetters) > fifth && count(numerals) > 0
}
