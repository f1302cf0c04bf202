package spelling

// Grammar is all that a [Rewriter] is told about the language. Its functions get words in lower case.
type Grammar struct {
	Verb   func(word string) (_ Style, known bool)
	Header func(word string) (_ Style, known bool)
	Fact   func(keyword string) (_ Fact, known bool)
	IsMove func(verb string) bool // whether it may follow the label of a move

	// The parser refuses a line with more of these, so the rewriting can stop there.
	MaxFacts, MaxSentences int
}

func (g *Grammar) isVerb(word string) bool {
	_, known := g.Verb(word)
	return known
}

// Style says what follows a verb or a header.
type Style uint8

// The styles, with examples in the standard form. The zero value suits most verbs.
const (
	Words            Style = iota // s1 s2 1ms..10ms
	Number                        // 10000, whose thousands may be typed apart
	Groups                        // s1 s2 | s3
	Direction                     // s1 -> s2
	ClientKey                     // c1 x
	ClientKeyValue                // c1 x new
	ClientKeyValues               // c1 x old new
	CountAndKey                   // 5 x
	FreeText                      // S1 cannot reach anybody
	NameList                      // Cut off S1, Time out S2
	Sentences                     // "Lost?" "No" "It is old." | right "Yes" "S5 can win."
	OneFact                       // not s1 leads
	FactAndAction                 // s1 leads crash s1
	FactsAndSentence              // c1 done and s1 leads "C1 has paid."
	LabelAndAction                // "Stop it" crash s1, or Words without a label
)

// Fact describes the words around the keyword of a fact.
type Fact struct {
	HasSubject  bool // a server or a client stands before it
	Texts       int  // the number of keys and values after it
	HasArgument bool // something else ends the fact; after texts, that is one number
	MayBeQuoted bool // the argument is a name, which may stand in quotes
}

// Place is the context of a line, which determines its valid first words.
type Place uint8

// The places of a line.
const (
	InFile Place = iota // a header line or a step
	Step
	Action // without a time
	Header
)
