package scenarios

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sort"
	"strings"

	"raftarium/internal/teach/glossary"
	"raftarium/internal/words"
)

// Index ranks scenarios, [Questions], glossary entries and optional pages against a natural-language query. Unlike
// [Search], it doesn't require every word to match.
type Index struct {
	scenarios []Scenario
	documents []document
	// idf maps each form of a term to its inverse document frequency, so that a rare word such as "lease" counts for
	// more than "leader".
	idf map[string]float64
	// vocabulary is a sorted list of all indexed words, synonyms and stop words, for completion and spelling
	// correction.
	vocabulary []string
}

// Match is a result of [Index.Rank]. At least one of its fields is set.
type Match struct {
	// Scenario is nil for a page, or for a question that has no scenario to demonstrate it.
	Scenario *Scenario
	// Question is nil if the query is not about one of the scenario's questions.
	Question *Question
	// Page is set only if Scenario and Question are both nil.
	Page *Page
	// Partial is set if only a small part of the query matches. If the first result is partial, there is no direct
	// answer, just near misses.
	Partial bool
}

// Page is an additional document for an [Index], such as a manual section or a command's help text.
type Page struct {
	Heading string
	// Context briefly indicates the subject, for example with the title of the section's chapter.
	Context string
	Text    string
	// Result tells a reader where to find the page. The index does not search it.
	Result string
}

// document is the unit of indexing: a scenario, a question together with its scenario, or a page.
type document struct {
	Match
	// weights maps each form of a term to the total weight of the fields that contain it. Repeats within a field don't
	// count, so long texts have no advantage.
	weights map[string]float64
	// questionWeights is the question's own contribution to weights.
	questionWeights map[string]float64
	// headingTerms holds the terms in the question's text or the page's heading.
	headingTerms []term
}

// Field weights.
const (
	headingWeight = 3.0 // a name, a title, a question, or keywords
	answerWeight  = 1.0
	proseWeight   = 0.6 // see Scenario.prose
	noteWeight    = 0.3 // the notes and predictions
	// scenarioShare discounts the fields that a question inherits from its scenario, since the scenario covers other
	// topics too.
	scenarioShare = 0.5
)

// saturate maps a weight into [0, 1) with diminishing returns, as in BM25, so that matching two different terms beats
// matching one term in two fields.
func saturate(weight float64) float64 { return weight / (weight + 2) }

// NewIndex indexes the given scenarios. It also includes each question whose built-in scenario is among them, or that
// has no scenario.
func NewIndex(among []Scenario) *Index { return NewIndexWithPages(among, nil) }

// NewIndexWithPages is like [NewIndex], but also indexes pages.
func NewIndexWithPages(among []Scenario, pages []Page) *Index {
	x := &Index{scenarios: slices.Clone(among), idf: map[string]float64{}}
	seen := map[string]bool{}
	add := func(weights map[string]float64, weight float64, text string) {
		list := wordsIn(expandCamelCase(text))
		for _, word := range list {
			seen[word] = true
		}
		for form := range formsOf(list) {
			weights[form] += weight
		}
	}
	for i := range x.scenarios {
		s := &x.scenarios[i]
		d := document{Match: Match{Scenario: s}, weights: map[string]float64{}}
		add(d.weights, headingWeight, s.Name+" "+s.Title)
		add(d.weights, headingWeight, s.headerValue(keyKeywords))
		add(d.weights, proseWeight, s.prose())
		add(d.weights, noteWeight, s.stopText())
		x.documents = append(x.documents, d)
	}
	for _, q := range questions {
		d := document{Match: Match{Question: &q}, questionWeights: map[string]float64{}}
		d.headingTerms, _, _ = extractTerms(wordsIn(q.Text))
		add(d.questionWeights, headingWeight, q.Text)
		add(d.questionWeights, headingWeight, q.keywords)
		add(d.questionWeights, answerWeight, q.Answer)
		d.weights = maps.Clone(d.questionWeights)
		if q.Scenario != "" {
			// Compare the contents too, since a teacher's file may reuse a built-in name.
			builtIn, _ := Find(q.Scenario)
			i := slices.Index(x.scenarios, builtIn)
			if i < 0 {
				continue
			}
			d.Scenario = &x.scenarios[i]
			for form, weight := range x.documents[i].weights {
				d.weights[form] += scenarioShare * weight
			}
		}
		x.documents = append(x.documents, d)
	}
	for _, p := range pages {
		d := document{Match: Match{Page: &p}, weights: map[string]float64{}}
		d.headingTerms, _, _ = extractTerms(wordsIn(p.Heading))
		add(d.weights, headingWeight, p.Heading)
		add(d.weights, answerWeight, p.Context)
		add(d.weights, pageWeight(p.Text), p.Text)
		x.documents = append(x.documents, d)
	}
	x.computeIDF()
	x.vocabulary = slices.AppendSeq(wordsIn(glossary.Synonyms+" "+glossary.StopWords), maps.Keys(seen))
	slices.Sort(x.vocabulary)
	return x
}

// pageWeight returns the field weight for a page's text. Short text weighs as much as an answer. Long text, such as the
// table of all flags, weighs less, because any one word is just a passing mention.
func pageWeight(text string) float64 {
	const answerBytes = 2000
	return max(answerWeight*min(answerBytes/float64(len(text)), 1), noteWeight)
}

// formsOf returns the set of term forms and adjacent pairs in words.
func formsOf(words []string) map[string]bool {
	single, phrases, pairs := extractTerms(words)
	set := map[string]bool{}
	for _, t := range append(single, phrases...) {
		for _, form := range t.forms() {
			set[form] = true
		}
	}
	for _, pair := range pairs {
		set[pair] = true
	}
	return set
}

// computeIDF fills in x.idf. A passing mention counts as only a fraction of a document. Otherwise "term" would be
// worthless, since almost every note uses it.
func (x *Index) computeIDF() {
	for _, d := range x.documents {
		for form, weight := range d.weights {
			x.idf[form] += saturate(weight)
		}
	}
	for form, frequency := range x.idf {
		x.idf[form] = math.Log(1 + float64(len(x.documents))/(frequency+1))
	}
}

// prose returns the title, the description, the topic and the "teaches" line.
func (s *Scenario) prose() string {
	var b strings.Builder
	for key, value := range s.header() {
		if key == "" || key == keyTopic || key == keyTeaches {
			b.WriteString(value + " ")
		}
	}
	return b.String()
}

// stopText returns the text of all notes and predictions.
func (s *Scenario) stopText() string {
	var b strings.Builder
	for line := range strings.Lines(s.Text) {
		for _, verb := range []string{" note ", " ask "} {
			if _, text, ok := strings.Cut(line, verb); ok && strings.HasPrefix(line, "at ") {
				b.WriteString(text)
			}
		}
	}
	return b.String()
}

// Ranking parameters.
const (
	maxQueryWords = 60
	synonymShare  = 0.85 // a synonym's score relative to an exact match
	pairShare     = 0.5
	// questionBonus boosts questions, because an answer is more helpful than a title.
	questionBonus = 1.1
	// sameQuestionBonus is added in proportion to how many of the question's terms are in the query, so that "term"
	// ranks "What is a term?" above longer questions.
	sameQuestionBonus = 0.2
	// pageFactor replaces questionBonus for pages. The reader has to open a page, so an equally good answer should rank
	// higher.
	pageFactor = 0.9
	// allWordsBonus boosts scenarios that Search also finds.
	allWordsBonus = 1.25
	// minRelativeScore is the fraction of the best score below which results are dropped as noise.
	minRelativeScore = 0.45
	// minCoverage is the fraction of the query that a direct answer must match.
	minCoverage = 0.5
)

// Rank returns the matches for a query, best first, with each scenario appearing at most once. It matches word stems
// and synonyms, and gives rare words more weight. The results include everything that [Search] finds, but are empty if
// the query is off topic or consists only of stop words.
func (x *Index) Rank(text string) []Match {
	if !hasTopic(wordsIn(text)) {
		return nil
	}
	q := x.parse(text)
	searchResults := Search(text, x.scenarios)
	type result struct {
		Match
		score float64
		keep  bool
	}
	var results []result
	onTopic := false
	best := 0.0
	for _, d := range x.documents {
		r := result{Match: d.Match, score: x.score(q, d.weights)}
		if d.Scenario != nil && x.score(q, d.questionWeights) < r.score/2 {
			r.Question = nil
		}
		if r.Question != nil {
			r.score *= questionBonus + sameQuestionBonus*q.overlap(d.headingTerms)
		}
		coverage := x.coverage(q, d)
		if r.Page != nil {
			// Scale by coverage, because a manual has so many headings that any single word will match one of them.
			r.score *= (pageFactor + sameQuestionBonus*q.overlap(d.headingTerms)) * coverage
		}
		if d.Scenario != nil && slices.Contains(searchResults, *d.Scenario) {
			r.score *= allWordsBonus
			r.keep = true
		}
		r.Partial = !r.keep && coverage < minCoverage
		onTopic = onTopic || q.isAbout(d)
		best = max(best, r.score)
		if d.Scenario != nil && strings.EqualFold(d.Scenario.Name, strings.TrimSpace(text)) {
			r.score = math.MaxFloat64
		}
		results = append(results, r)
	}
	if definition, ok := x.define(text); ok {
		// Only an exact match on a scenario's name ranks above a definition.
		results = append(results, result{Match: definition, score: math.MaxFloat64, keep: true})
	}
	sort.SliceStable(results, func(i, k int) bool { return results[i].score > results[k].score })

	var matches []Match
	for _, r := range results {
		relevant := onTopic && r.score >= minRelativeScore*best
		listed := r.Scenario != nil && slices.ContainsFunc(matches, func(m Match) bool { return m.Scenario == r.Scenario })
		if r.Question != nil && hasAnswer(matches, r.Question.Answer) {
			r.Question = nil // some definitions double as answers to questions
		}
		if (relevant || r.keep) && !listed {
			matches = append(matches, r.Match)
		}
	}
	return matches
}

func hasAnswer(matches []Match, answer string) bool {
	return slices.ContainsFunc(matches, func(m Match) bool { return m.Question != nil && m.Question.Answer == answer })
}

// hasTopic reports whether a query contains anything but stop words. "get" on its own counts, since it names an
// operation.
func hasTopic(list []string) bool {
	list = list[:min(len(list), maxQueryWords)]
	single, phrases, _ := extractTerms(list)
	return len(single) > 0 || len(phrases) > 0 || slices.Equal(list, []string{"get"})
}

// jargon lists words that are enough to mark a query as on topic.
const jargon = `raft consensus paxos byzantine quorum snapshot compaction linearizable idempotent semantics cluster node server leader follower
	replica commit lease timeout partition rpc election raftarium visualizer scenario lesson lecture puzzle`

// query is a parsed search query.
type query struct {
	single, phrases []term
	pairs           []string
	hasJargon       bool
}

func (x *Index) parse(text string) (q query) {
	list := wordsIn(expandCamelCase(text))
	list = list[:min(len(list), maxQueryWords)]
	for i, word := range list {
		list[i] = x.correct(word, i == len(list)-1)
	}
	known := stems(wordsIn(jargon))
	q.hasJargon = slices.ContainsFunc(stems(list), func(s string) bool { return slices.Contains(known, s) })

	// Everything is about Raft, so ignore that word unless it's the only topic.
	others := slices.DeleteFunc(slices.Clone(list), func(word string) bool { return word == "raft" })
	if hasTopic(others) {
		list = others
	}
	// If there's no jargon, keep unknown words. They may be the only sign that the query is off topic, as in "lose
	// weight fast".
	if q.hasJargon {
		list = x.withoutStrayWord(list)
	}
	q.single, q.phrases, q.pairs = extractTerms(list)
	return q
}

// withoutStrayWord drops a query's sole unknown word, provided that at least two known words remain. The unknown word
// is incidental in "why does my flaky leader step down", but it's the subject of "Grafana for the leader".
func (x *Index) withoutStrayWord(list []string) []string {
	const minKnown = 2
	single, phrases, _ := extractTerms(list)
	var unknown []term
	for _, word := range single {
		if !slices.ContainsFunc(formsWithPhrases(word, phrases), func(form string) bool { return x.idf[form] > 0 }) {
			unknown = append(unknown, word)
		}
	}
	if len(unknown) != 1 || len(single)-1 < minKnown {
		return list
	}
	return slices.Delete(list, unknown[0].start, unknown[0].end)
}

// formsWithPhrases returns the forms of word and of any phrases that contain it.
func formsWithPhrases(word term, phrases []term) []string {
	forms := word.forms()
	for _, phrase := range phrases {
		if phrase.start <= word.start && word.end <= phrase.end {
			forms = append(forms, phrase.concepts...)
		}
	}
	return forms
}

// correct replaces an unknown word with the known word that was probably meant, if there is one. It also completes the
// last word of a query, because the library searches as the user types.
func (x *Index) correct(word string, last bool) string {
	// Shorter words are too often one edit away from something unrelated.
	const shortestPrefix, shortestTypo = 3, 5
	if isStopWord()[word] || x.idf[stem(word)] > 0 || concepts()[stem(word)] != nil {
		return word
	}
	next, _ := slices.BinarySearch(x.vocabulary, word)
	if last && len(word) >= shortestPrefix && next < len(x.vocabulary) && strings.HasPrefix(x.vocabulary[next], word) {
		return x.vocabulary[next]
	}
	if len(word) < shortestTypo {
		return word
	}

	// Pick the most common word that is one edit away.
	best, bestIDF := word, math.Inf(1)
	for _, known := range x.vocabulary {
		similarLength := len(known) >= len(word)-1 && len(known) <= len(word)+1
		if known[0] != word[0] || !similarLength || words.Distance(word, known) != 1 {
			continue
		}
		if idf := x.wordIDF(known); idf < bestIDF {
			best, bestIDF = known, idf
		}
	}
	return best
}

// wordIDF returns the IDF of a vocabulary word, or 0 for a stop word.
func (x *Index) wordIDF(word string) float64 {
	if isStopWord()[word] {
		return 0
	}
	return cmp.Or(x.idf[stem(word)], x.unknownIDF())
}

// unknownIDF returns the IDF of a word that appears in no document.
func (x *Index) unknownIDF() float64 { return math.Log(1 + float64(len(x.documents))) }

// score returns how relevant a document with the given weights is to q.
func (x *Index) score(q query, weights map[string]float64) (sum float64) {
	counted := map[string]bool{} // a repeated word adds nothing
	value := func(form string) float64 {
		if counted[form] {
			return 0
		}
		counted[form] = true
		return x.idf[form] * saturate(weights[form])
	}
	for _, t := range slices.Concat(q.single, q.phrases) {
		best := value(t.stem)
		for _, concept := range t.concepts {
			best = max(best, synonymShare*value(concept))
		}
		sum += best
	}
	for _, pair := range q.pairs {
		sum += pairShare * value(pair)
	}
	return sum
}

// coverage returns the fraction of q that d matches. Rare words count for more than common ones, and unknown words
// count most, since they're probably what the query is about. A passing mention in a note is only a partial match.
func (x *Index) coverage(q query, d document) float64 {
	var matched, total float64
	for _, word := range q.single {
		idf, weight := x.unknownIDF(), 0.0
		for _, form := range formsWithPhrases(word, q.phrases) {
			if x.idf[form] > 0 {
				idf = min(idf, x.idf[form])
			}
			weight = max(weight, d.weights[form])
		}
		matched += idf * min(weight/answerWeight, 1)
		total += idf
	}
	if total == 0 { // the query is a phrase of stop words, such as "go through"
		return 1
	}
	return matched / total
}

// overlap returns the fraction of terms that also appear in the query.
func (q query) overlap(terms []term) float64 {
	var forms []string
	for _, t := range slices.Concat(q.single, q.phrases) {
		forms = append(forms, t.forms()...)
	}
	shared := 0
	for _, t := range terms {
		if slices.ContainsFunc(t.forms(), func(form string) bool { return slices.Contains(forms, form) }) {
			shared++
		}
	}
	return float64(shared) / float64(max(len(terms), 1))
}

// isAbout reports whether q has enough in common with d to be on the same subject. A single word in a heading can be a
// coincidence: "How do I change a flat tyre?" isn't about membership changes.
func (q query) isAbout(d document) bool {
	weightOf := func(t term) (weight float64) {
		for _, form := range t.forms() {
			weight = max(weight, d.weights[form])
		}
		return weight
	}
	count := func(terms []term, least float64) (n int) {
		for _, t := range terms {
			if weightOf(t) >= least {
				n++
			}
		}
		return n
	}
	// A phrase's words are also in q.single, so take the maximum rather than the sum.
	anywhere := max(count(q.single, noteWeight*scenarioShare), count(q.phrases, noteWeight*scenarioShare))
	inHeadings := max(count(q.single, headingWeight), count(q.phrases, headingWeight))
	switch {
	case inHeadings == 0:
		return anywhere > 0 && anywhere >= len(q.single)
	case inHeadings == 1:
		return q.hasJargon || 2*anywhere > len(q.single)
	}
	return true
}
