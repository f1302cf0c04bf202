package scenarios

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sort"
	"strings"

	"raftarium/internal/glossary"
	"raftarium/netsim/cluster/script/plain"
)

// Index ranks scenarios, [Questions], the words of the glossary and further pages by a query in everyday
// words. Unlike [Search], it does not need each word to match.
type Index struct {
	scenarios []Scenario
	documents []document
	// rarity weighs each form of a term. A rare one, such as "lease", says more than "leader".
	rarity map[string]float64
	// vocabulary has the words of all texts, the synonyms and the stop words, in order, to complete and correct a query.
	vocabulary []string
}

// Match is a result of [Index.Rank]. At least one of its fields is set.
type Match struct {
	// Scenario is nil for a question outside the model of the simulation.
	Scenario *Scenario
	// Question is nil if the query is not about one of the scenario's questions.
	Question *Question
	// Page is set only in a match without a scenario and a question.
	Page *Page
	// Partial is set if only a small part of the query matches. If the first result is partial, the index
	// has no direct answer, and the results are only the closest ones.
	Partial bool
}

// Page is a further text for an [Index], such as a section of a manual or the help of a command.
type Page struct {
	Heading string
	// Context is a short text about the subject, such as the title of the section's chapter.
	Context string
	Text    string
	// Result tells a reader where to find the page. The index does not search it.
	Result string
}

// document is a scenario alone, a question with its scenario, or a page.
type document struct {
	Match
	// weights has for each form of a term the sum of the weights of the fields that contain it. Repeats
	// within a field do not count, so that a long text has no advantage.
	weights map[string]float64
	// own is the part of weights that comes from the question.
	own map[string]float64
	// asked has the terms of the question's text, or of the page's heading.
	asked []term
}

// The weights of the fields of a document.
const (
	headingWeight = 3.0 // a name, a title, a question, or keywords
	answerWeight  = 1.0
	proseWeight   = 0.6 // the description and the topic
	stopWeight    = 0.3 // the notes and predictions
	// scenarioShare is the factor for the fields of a question's scenario, which also covers other topics.
	scenarioShare = 0.5
)

// saturate maps a weight to the range from 0 to 1, as in BM25. A second field with a term adds less than
// the first, so that two different terms count more than one term twice.
func saturate(weight float64) float64 { return weight / (weight + 2) }

// NewIndex returns the index of some scenarios. It includes the questions whose built-in scenario is among
// them, and those without a scenario.
func NewIndex(among []Scenario) *Index { return NewIndexWithPages(among, nil) }

// NewIndexWithPages is like [NewIndex], but ranks some pages together with the scenarios.
func NewIndexWithPages(among []Scenario, pages []Page) *Index {
	x := &Index{scenarios: slices.Clone(among), rarity: map[string]float64{}}
	seen := map[string]bool{}
	add := func(weights map[string]float64, weight float64, text string) {
		list := words(splitNames(text))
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
		add(d.weights, headingWeight, s.first(keyWords))
		add(d.weights, proseWeight, s.prose())
		add(d.weights, stopWeight, s.stops())
		x.documents = append(x.documents, d)
	}
	for _, q := range questions {
		d := document{Match: Match{Question: &q}, own: map[string]float64{}}
		d.asked, _, _ = termsOf(words(q.Text))
		add(d.own, headingWeight, q.Text)
		add(d.own, headingWeight, q.keywords)
		add(d.own, answerWeight, q.Answer)
		d.weights = maps.Clone(d.own)
		if q.Scenario != "" {
			// A lecturer's file may have the same name, and show something else.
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
		d.asked, _, _ = termsOf(words(p.Heading))
		add(d.weights, headingWeight, p.Heading)
		add(d.weights, answerWeight, p.Context)
		add(d.weights, pageWeight(p.Text), p.Text)
		x.documents = append(x.documents, d)
	}
	x.weighRarity()
	x.vocabulary = slices.AppendSeq(words(glossary.Synonyms+" "+glossary.StopWords), maps.Keys(seen))
	slices.Sort(x.vocabulary)
	return x
}

// pageWeight returns the weight of a page's text. A short text counts like an answer. In a long one, such as
// the table of all flags, a word is only a passing mention.
func pageWeight(text string) float64 {
	const answerBytes = 2000
	return max(answerWeight*min(answerBytes/float64(len(text)), 1), stopWeight)
}

// formsOf returns the set of all forms and pairs in a text.
func formsOf(words []string) map[string]bool {
	single, phrases, pairs := termsOf(words)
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

// weighRarity computes the inverse document frequencies. A passing mention counts as a fraction of a
// document, or "term" would be worthless because almost every note has it.
func (x *Index) weighRarity() {
	for _, d := range x.documents {
		for form, weight := range d.weights {
			x.rarity[form] += saturate(weight)
		}
	}
	for form, frequency := range x.rarity {
		x.rarity[form] = math.Log(1 + float64(len(x.documents))/(frequency+1))
	}
}

// prose returns the topic and the description.
func (s *Scenario) prose() string {
	var b strings.Builder
	for key, value := range s.header() {
		if key == "" || key == keyTopic || key == keyTeaches {
			b.WriteString(value + " ")
		}
	}
	return b.String()
}

// stops returns the texts of the notes and predictions.
func (s *Scenario) stops() string {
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

// The parameters of a ranking.
const (
	maxQueryWords = 60
	synonymShare  = 0.85 // of the score of the word itself
	pairShare     = 0.5
	// questionBonus is the factor for a question, whose answer helps more than a title.
	questionBonus = 1.1
	// sameQuestionBonus adds to it if the query has all terms of the question. So "term" finds "What is a
	// term?" before the longer questions with this word.
	sameQuestionBonus = 0.2
	// pageFactor takes the place of questionBonus for a page. The reader must open a page first, so an
	// equally good answer comes before it.
	pageFactor = 0.9
	// allWordsBonus is the factor for a scenario that Search finds too.
	allWordsBonus = 1.25
	// leastShare is the part of the best score below which a result is noise.
	leastShare = 0.45
	// leastCoverage is the part of a query that a direct answer matches.
	leastCoverage = 0.5
)

// Rank returns the scenarios and questions that fit a query, the best first, and each scenario once. It
// compares the stems of words and their synonyms, and gives rare words more weight. The result includes
// all that [Search] finds. But it is empty for a query of only stop words, or about another subject.
func (x *Index) Rank(text string) []Match {
	if !hasTopic(words(text)) {
		return nil
	}
	q := x.parse(text)
	allWords := Search(text, x.scenarios)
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
		if d.Scenario != nil && x.score(q, d.own) < r.score/2 {
			r.Question = nil
		}
		if r.Question != nil {
			r.score *= questionBonus + sameQuestionBonus*q.shareOf(d.asked)
		}
		coverage := x.coverage(q, d)
		if r.Page != nil {
			// A manual has so many headings that one of them has any single word of the query.
			r.score *= (pageFactor + sameQuestionBonus*q.shareOf(d.asked)) * coverage
		}
		if d.Scenario != nil && slices.Contains(allWords, *d.Scenario) {
			r.score *= allWordsBonus
			r.keep = true
		}
		r.Partial = !r.keep && coverage < leastCoverage
		onTopic = onTopic || q.isAbout(d)
		best = max(best, r.score)
		if d.Scenario != nil && strings.EqualFold(d.Scenario.Name, strings.TrimSpace(text)) {
			r.score = math.MaxFloat64
		}
		results = append(results, r)
	}
	if definition, ok := x.define(text); ok {
		// Only a scenario with this very name comes before it.
		results = append(results, result{Match: definition, score: math.MaxFloat64, keep: true})
	}
	sort.SliceStable(results, func(i, k int) bool { return results[i].score > results[k].score })

	var matches []Match
	for _, r := range results {
		relevant := onTopic && r.score >= leastShare*best
		listed := r.Scenario != nil && slices.ContainsFunc(matches, func(m Match) bool { return m.Scenario == r.Scenario })
		if r.Question != nil && hasAnswer(matches, r.Question.Answer) {
			r.Question = nil // some definitions are also the answers of questions
		}
		if (relevant || r.keep) && !listed {
			matches = append(matches, r.Match)
		}
	}
	return matches
}

// hasAnswer reports whether one of the matches gives this answer.
func hasAnswer(matches []Match, answer string) bool {
	return slices.ContainsFunc(matches, func(m Match) bool { return m.Question != nil && m.Question.Answer == answer })
}

// hasTopic reports whether a query has more than stop words. Alone, "get" is the name of an operation.
func hasTopic(list []string) bool {
	list = list[:min(len(list), maxQueryWords)]
	single, phrases, _ := termsOf(list)
	return len(single) > 0 || len(phrases) > 0 || slices.Equal(list, []string{"get"})
}

// jargon has words that alone show that a query is about our subject.
const jargon = `raft consensus paxos byzantine quorum snapshot compaction linearizable idempotent semantics cluster node server leader follower
	replica commit lease timeout partition rpc election raftarium visualizer scenario lesson lecture puzzle`

// query is a parsed text of a search.
type query struct {
	single, phrases []term
	pairs           []string
	hasJargon       bool
}

func (x *Index) parse(text string) (q query) {
	list := words(splitNames(text))
	list = list[:min(len(list), maxQueryWords)]
	for i, word := range list {
		list[i] = x.correct(word, i == len(list)-1)
	}
	known := stems(words(jargon))
	q.hasJargon = slices.ContainsFunc(stems(list), func(s string) bool { return slices.Contains(known, s) })

	// Every text is about Raft, so the word helps to rank them only if it stands alone.
	others := slices.DeleteFunc(slices.Clone(list), func(word string) bool { return word == "raft" })
	if hasTopic(others) {
		list = others
	}
	// Without jargon, an unknown word may be all that shows another subject, as in "lose weight fast".
	if q.hasJargon {
		list = x.withoutStrayWord(list)
	}
	q.single, q.phrases, q.pairs = termsOf(list)
	return q
}

// withoutStrayWord removes the only unknown word of a query, if at least two known ones remain. In "why
// does my flaky leader step down", it is a detail. In "Grafana for the leader", it is the subject.
func (x *Index) withoutStrayWord(list []string) []string {
	const leastKnown = 2
	single, phrases, _ := termsOf(list)
	var unknown []term
	for _, word := range single {
		if !slices.ContainsFunc(formsWithPhrases(word, phrases), func(form string) bool { return x.rarity[form] > 0 }) {
			unknown = append(unknown, word)
		}
	}
	if len(unknown) != 1 || len(single)-1 < leastKnown {
		return list
	}
	return slices.Delete(list, unknown[0].start, unknown[0].end)
}

// formsWithPhrases returns the forms of a word, and those of the phrases of which it is a part.
func formsWithPhrases(word term, phrases []term) []string {
	forms := word.forms()
	for _, phrase := range phrases {
		if phrase.start <= word.start && word.end <= phrase.end {
			forms = append(forms, phrase.concepts...)
		}
	}
	return forms
}

// correct returns the known word that an unknown one stands for, or the word itself. The last word of a
// query may be incomplete, because the library searches while the user types.
func (x *Index) correct(word string, last bool) string {
	// A shorter word is too often one edit away from an unrelated one.
	const shortestPrefix, shortestTypo = 3, 5
	if isStopWord()[word] || x.rarity[stem(word)] > 0 || concepts()[stem(word)] != nil {
		return word
	}
	next, _ := slices.BinarySearch(x.vocabulary, word)
	if last && len(word) >= shortestPrefix && next < len(x.vocabulary) && strings.HasPrefix(x.vocabulary[next], word) {
		return x.vocabulary[next]
	}
	if len(word) < shortestTypo {
		return word
	}

	// Of several words that are one edit away, the most common one is the most likely.
	best, bestRarity := word, math.Inf(1)
	for _, known := range x.vocabulary {
		similarLength := len(known) >= len(word)-1 && len(known) <= len(word)+1
		if known[0] != word[0] || !similarLength || plain.Distance(word, known) != 1 {
			continue
		}
		if rarity := x.rarityOf(known); rarity < bestRarity {
			best, bestRarity = known, rarity
		}
	}
	return best
}

// rarityOf returns the rarity of a word of the vocabulary.
func (x *Index) rarityOf(word string) float64 {
	if isStopWord()[word] {
		return 0
	}
	return cmp.Or(x.rarity[stem(word)], x.unknownRarity())
}

// unknownRarity returns the rarity of a word that no document has.
func (x *Index) unknownRarity() float64 { return math.Log(1 + float64(len(x.documents))) }

// score returns the relevance of a document with these weights.
func (x *Index) score(q query, weights map[string]float64) (sum float64) {
	counted := map[string]bool{} // a repeated word adds nothing
	value := func(form string) float64 {
		if counted[form] {
			return 0
		}
		counted[form] = true
		return x.rarity[form] * saturate(weights[form])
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

// coverage returns the part of a query that a document matches, from 0 to 1. A rare word counts more than
// a common one, and a word that no document has counts most: it is likely to be the subject of the query.
// A passing mention in a note is only a part of a match.
func (x *Index) coverage(q query, d document) float64 {
	var matched, total float64
	for _, word := range q.single {
		rarity, weight := x.unknownRarity(), 0.0
		for _, form := range formsWithPhrases(word, q.phrases) {
			if x.rarity[form] > 0 {
				rarity = min(rarity, x.rarity[form])
			}
			weight = max(weight, d.weights[form])
		}
		matched += rarity * min(weight/answerWeight, 1)
		total += rarity
	}
	if total == 0 { // the query is a phrase of stop words, such as "go through"
		return 1
	}
	return matched / total
}

// shareOf returns the part of the terms that the query has too, from 0 to 1.
func (q query) shareOf(terms []term) float64 {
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

// isAbout reports whether a query has enough in common with a document to be about its subject. One word
// in a heading can be chance: "How do I change a flat tyre?" is not about membership changes.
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
	// The words of a phrase are among the single ones too, so the two counts do not add up.
	anywhere := max(count(q.single, stopWeight*scenarioShare), count(q.phrases, stopWeight*scenarioShare))
	inHeadings := max(count(q.single, headingWeight), count(q.phrases, headingWeight))
	switch {
	case inHeadings == 0:
		return anywhere > 0 && anywhere >= len(q.single)
	case inHeadings == 1:
		return q.hasJargon || 2*anywhere > len(q.single)
	}
	return true
}
