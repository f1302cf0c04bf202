package scenarios

import (
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"raftarium/internal/glossary"
)

// term is a word or a phrase of a text, in the forms by which the search compares it.
type term struct {
	stem     string   // "" for a phrase
	concepts []string // the lines of synonyms that have it
	// start and end delimit its words in the text. The word at end is not part of it.
	start, end int
}

// forms returns the concepts and the stem. The first is the most general.
func (t term) forms() []string {
	if t.stem == "" {
		return t.concepts
	}
	return append(slices.Clip(t.concepts), t.stem)
}

// longestPhrase is the number of words in the longest synonym.
const longestPhrase = 4

// concepts maps the stems of each synonym, joined by blanks, to the names of its lines.
var concepts = sync.OnceValue(func() map[string][]string {
	all := map[string][]string{}
	for i, line := range strings.Split(glossary.Synonyms, "\n") {
		name := "#" + strconv.Itoa(i) // no stem has this form
		for synonym := range strings.FieldsSeq(line) {
			key := strings.Join(stems(words(synonym)), " ")
			if !slices.Contains(all[key], name) {
				all[key] = append(all[key], name)
			}
		}
	}
	return all
})

var isStopWord = sync.OnceValue(func() map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(glossary.StopWords) {
		set[word] = true
	}
	return set
})

// termsOf returns a term for each word that is no stop word, and then one for each phrase of synonyms.
// pairs has the neighbouring words, so that "old entry" ranks above a text with these words far apart.
func termsOf(words []string) (single, phrases []term, pairs []string) {
	stemmed := stems(words)
	for i, word := range words {
		for end := i + 2; end <= min(i+longestPhrase, len(words)); end++ {
			if found := concepts()[strings.Join(stemmed[i:end], " ")]; found != nil {
				phrases = append(phrases, term{concepts: found, start: i, end: end})
			}
		}
		if isStopWord()[word] {
			continue
		}
		t := term{stem: stemmed[i], concepts: concepts()[stemmed[i]], start: i, end: i + 1}
		if len(single) > 0 {
			pairs = append(pairs, single[len(single)-1].forms()[0]+" "+t.forms()[0])
		}
		single = append(single, t)
	}
	return single, phrases, pairs
}

// splitNames adds the parts of a name such as "lastApplied" after the name, because people write both.
func splitNames(text string) string {
	var b strings.Builder
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) }) {
		b.WriteString(word + " ")
		var parts []rune
		previous := ' '
		for _, r := range word {
			if unicode.IsLower(previous) && unicode.IsUpper(r) {
				parts = append(parts, ' ')
			}
			parts = append(parts, r)
			previous = r
		}
		if len(string(parts)) > len(word) {
			b.WriteString(string(parts) + " ")
		}
	}
	return b.String()
}

func stems(words []string) []string {
	list := make([]string, len(words))
	for i, word := range words {
		list[i] = stem(word)
	}
	return list
}

var digitNames = strings.Fields("zero one two three four five six seven eight nine")

// stem removes the regular endings of an English word: "commits", "committed" and "commitment" all give
// "commit". A stem need not be a word. It only has to be the same for related words.
func stem(word string) string {
	if len(word) == 1 && word[0] >= '0' && word[0] <= '9' {
		word = digitNames[word[0]-'0']
	}
	if !strings.HasSuffix(word, "ss") && !strings.HasSuffix(word, "us") {
		word = cutEnding(word, 3, "s")
	}
	if !strings.HasSuffix(word, "eed") { // "succeed"
		word = cutEnding(word, 3, "ing", "ed")
	}
	// These endings need a longer stem, or "reply" and "current" would lose theirs.
	word = cutEnding(word, 5, "ment", "ion", "ence", "ent", "ly", "ility", "ity", "le")
	word = cutEnding(word, 3, "e")
	if before, ok := strings.CutSuffix(word, "y"); ok {
		word = before + "i" // as in "applied"
	}
	if n := len(word); n > 2 && word[n-1] == word[n-2] && word[n-1] >= 'a' && word[n-1] <= 'z' {
		word = word[:n-1] // as in "committed"
	}
	return word
}

// cutEnding removes the first of the endings that leaves at least so many bytes.
func cutEnding(word string, shortestStem int, endings ...string) string {
	for _, ending := range endings {
		if before, ok := strings.CutSuffix(word, ending); ok && len(before) >= shortestStem {
			return before
		}
	}
	return word
}
