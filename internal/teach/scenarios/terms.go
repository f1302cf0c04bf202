package scenarios

import (
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"

	"raftarium/internal/teach/glossary"
)

// term is a word or phrase, reduced to the forms that the search compares.
type term struct {
	stem     string   // "" for a phrase
	concepts []string // IDs of the synonym groups that it belongs to
	// The term covers words [start, end) of the text.
	start, end int
}

// forms returns the term's concepts followed by its stem, so the most general form comes first.
func (t term) forms() []string {
	if t.stem == "" {
		return t.concepts
	}
	return append(slices.Clip(t.concepts), t.stem)
}

// longestPhrase is the number of words in the longest synonym.
const longestPhrase = 4

// concepts maps each synonym's space-separated stems to the IDs of its groups. A group is a line of glossary.Synonyms.
var concepts = sync.OnceValue(func() map[string][]string {
	all := map[string][]string{}
	for i, line := range strings.Split(glossary.Synonyms, "\n") {
		name := "#" + strconv.Itoa(i) // can't collide with a stem
		for synonym := range strings.FieldsSeq(line) {
			key := strings.Join(stems(wordsIn(synonym)), " ")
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

// extractTerms returns a term for each word other than a stop word, and for each multi-word synonym. It also returns
// adjacent pairs, so that a search for "old entry" prefers texts with those words next to each other.
func extractTerms(words []string) (single, phrases []term, pairs []string) {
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

// expandCamelCase follows each name such as "lastApplied" with its separate words, because people write it both ways.
func expandCamelCase(text string) string {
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

// stem strips regular English suffixes, so that "commits", "committed" and "commitment" all become "commit". The result
// needn't be a real word, as long as related words share it.
func stem(word string) string {
	if len(word) == 1 && word[0] >= '0' && word[0] <= '9' {
		word = digitNames[word[0]-'0']
	}
	if !strings.HasSuffix(word, "ss") && !strings.HasSuffix(word, "us") {
		word = trimEnding(word, 3, "s")
	}
	if !strings.HasSuffix(word, "eed") { // "succeed"
		word = trimEnding(word, 3, "ing", "ed")
	}
	// Require a longer stem for these suffixes, or "reply" and "current" would be truncated.
	word = trimEnding(word, 5, "ment", "ion", "ence", "ent", "ly", "ility", "ity", "le")
	word = trimEnding(word, 3, "e")
	if before, ok := strings.CutSuffix(word, "y"); ok {
		word = before + "i" // as in "applied"
	}
	if n := len(word); n > 2 && word[n-1] == word[n-2] && word[n-1] >= 'a' && word[n-1] <= 'z' {
		word = word[:n-1] // as in "committed"
	}
	return word
}

// trimEnding removes the first matching ending that leaves at least shortestStem bytes.
func trimEnding(word string, shortestStem int, endings ...string) string {
	for _, ending := range endings {
		if before, ok := strings.CutSuffix(word, ending); ok && len(before) >= shortestStem {
			return before
		}
	}
	return word
}
