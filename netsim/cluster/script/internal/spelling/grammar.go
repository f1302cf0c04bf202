package spelling

// Grammar describes the language to a [Rewriter]. Its functions are called with lower-case words.
type Grammar struct {
	Verb   func(word string) (_ Style, known bool)
	Header func(word string) (_ Style, known bool)
	Fact   func(keyword string) (_ Fact, known bool)
	IsMove func(verb string) bool // whether verb may follow a move's label

	// The parser rejects lines that exceed these limits, so rewriting can stop there.
	MaxFacts, MaxSentences int
}

func (g *Grammar) isVerb(word string) bool {
	_, known := g.Verb(word)
	return known
}

// Style describes the arguments that follow a verb or header.
type Style uint8

// The styles, with examples in the standard form. The zero value suits most verbs.
const (
	Words            Style = iota // s1 s2 1ms..10ms
	Number                        // 10000, which may be typed as 10 000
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

// Fact describes the syntax around a fact's keyword.
type Fact struct {
	HasSubject  bool // a server or client precedes the keyword
	Texts       int  // how many keys and values follow it
	HasArgument bool // another argument ends the fact; after keys or values, it's a number
	MayBeQuoted bool // the argument is a name, optionally in quotes
}

// Place is a line's context, which determines the words that it can start with.
type Place uint8

// The contexts in which a line can appear.
const (
	InFile Place = iota // a header line or a step
	Step
	Action // without a time
	Header
)
