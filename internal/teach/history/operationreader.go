package history

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// operationReader reads one operation from its words, for tables and diagrams alike. Once a short form such as "Wx1"
// is expanded, the words have this order. A history without keys has neither keys nor versions.
//
//	verb  key  values  version  arrow  result
//	get   x                     ->     1
//	put   x    1       v0       ->     OK
//	cas   x    1 2              ->     fail
type operationReader struct {
	history       *History // receives the operations and notes
	options       reading
	wordlikeForms []wordlikeForm
	errorResults  []int // the Gets whose unquoted result is the name of an error, as indexes in Ops
}

// addOperation calls readOperation, and wraps the error for a one-word operation in a shortFormError.
func (r *operationReader) addOperation(o Op, words []word) error {
	err := r.readOperation(o, words)
	if err != nil && len(words) == 1 {
		return &shortFormError{err, o, words[0]}
	}
	return err
}

// addWithRemark adds an operation that ends in parentheses, and records them as unread. If the operation is incomplete
// without them, as in "get x (a)", they stand in for its result.
func (r *operationReader) addWithRemark(o Op, remark string, withoutRemark, withRemark []word) error {
	unread := UnreadLine{Line: o.Line, Text: remark}
	if err := r.addOperation(o, withoutRemark); err != nil {
		if r.addOperation(o, withRemark) != nil {
			return err
		}
		unread.hint = "if this belongs to the operation, remove the parentheses"
	}
	r.history.Unread = append(r.history.Unread, unread)
	return nil
}

// readOperation parses o's kind, arguments and result from words, and appends o to the history.
func (r *operationReader) readOperation(o Op, words []word) error {
	if len(words) == 0 {
		return errors.New("the operation is missing: write it like `put x 1` or `Wx1`")
	}
	words = r.expandShortForm(o.Line, words)
	kind, ok := verbs[strings.ToLower(words[0].text)]
	if !ok {
		return unknownVerb(words[0].text)
	}
	args, rest, err := r.cutArguments(kind, r.handlePunctuation(o.Line, words[1:]))
	if err != nil {
		return err
	}

	// A versioned Put has no verb of its own, so we recognise it by the trailing version.
	o.Kind = kind
	o.Version = noVersion
	if kind == Put && !r.options.keyless {
		r.noteBareVersion(o.Line, args[1], wordAt(rest, 0))
		if o.Version, rest = parseVersion(rest); o.Version != noVersion {
			o.Kind = VersionedPut
		}
	}

	if err := r.readArguments(&o, args[0], args[1:]); err != nil {
		return err
	}
	if len(rest) > 0 && isArrow(rest[0]) {
		rest = rest[1:]
	}
	if err := r.readResult(&o, rest); err != nil {
		return err
	}
	if o.Kind == Get && o.Result != "" && namesError(rest[0]) {
		r.errorResults = append(r.errorResults, len(r.history.Ops))
	}
	r.history.Ops = append(r.history.Ops, o)
	return nil
}

// noteBareVersion records the first Put whose value and version could also be one number, as in "put x 1,500".
func (r *operationReader) noteBareVersion(line int, value, version word) {
	number := value.text + "," + version.text
	if r.history.firstGrouped.line == 0 && !value.quoted && thousands.MatchString(number) {
		r.history.firstGrouped = excerpt{line, number}
	}
}

// handlePunctuation records the first word with leading or trailing punctuation. It strips such punctuation from the
// returned words if the reading calls for that.
func (r *operationReader) handlePunctuation(line int, words []word) []word {
	words = slices.Clone(words)
	for i, w := range words {
		trimmed := trimPunctuation(w.text)
		if w.quoted || trimmed == w.text {
			continue
		}
		if r.history.firstPunctuated.line == 0 {
			r.history.firstPunctuated = excerpt{line, w.text}
		}
		if r.options.dropsPunctuation {
			words[i].text = trimmed
		}
	}
	return words
}

// cutArguments splits the words after a verb. args holds the key, which may be noKey, followed by the values.
func (r *operationReader) cutArguments(kind Kind, words []word) (args, rest []word, err error) {
	if r.options.keyless {
		words = append([]word{{text: noKey}}, words...)
	}
	count := [...]int{Get: 1, Put: 2, Append: 2, CAS: 3}[kind]
	if len(words) < count || slices.ContainsFunc(words[:count], isArrow) {
		return nil, nil, fmt.Errorf("an argument is missing: write it like %s", r.example(kind))
	}
	return words[:count], words[count:], nil
}

// readArguments sets o's key and values. o.Kind must already be set.
func (r *operationReader) readArguments(o *Op, key word, values []word) error {
	hasUnknownValue := slices.ContainsFunc(values, func(w word) bool { return w.is("?") })
	if key.is("?") || (hasUnknownValue && o.Kind != Put) {
		return fmt.Errorf("only a result, or the value of a Put without a version, can be `?`: write it like %s", r.example(o.Kind))
	}

	o.Key = key.text
	switch {
	case hasUnknownValue:
		o.writesUnknown = true
	case o.Kind == CAS:
		o.Old, o.Value = values[0].value(), values[1].value()
	case o.Kind != Get:
		o.Value = values[0].value()
	}
	return nil
}

// readResult parses the words that follow the arguments.
func (r *operationReader) readResult(o *Op, words []word) error {
	hasResult := o.Kind != Put && o.Kind != Append
	switch {
	case len(words) == 0 && (!hasResult || o.Pending()):
		return nil
	case len(words) == 0 && o.Kind == VersionedPut: // "put x 1,300"
		return fmt.Errorf("%s has a version, so it needs a result: write it like %s. If its value has spaces or commas, put the value in quotes",
			o.invocation(), r.example(o.Kind))
	case len(words) == 0:
		return fmt.Errorf("%s has a reply, but no result: write it like %s", o.invocation(), r.example(o.Kind))
	case o.Pending():
		return fmt.Errorf("%s got no reply, so it cannot have the result %s: give it an end, or remove the result", o.invocation(), quoteExcerpt(words[0].text))
	}

	// The advice to quote "timed out" or "not found" would turn it into a value.
	if len(words) > 1 && !words[0].quoted {
		phrase := words[0].text + " " + words[1].text
		if noReplyRemark.MatchString("("+phrase+")") || oneOf(words[0].text+words[1].text, errorWords) {
			return r.impossibleResult(o, word{text: phrase})
		}
	}

	read := r.readWriteResult
	if o.Kind == Get {
		read = r.readGetResult
	}
	rest, err := read(o, words[0], words[1:])
	switch {
	case err != nil || len(rest) == 0:
		return err
	case o.Kind == Get && o.Result == "" && namesError(rest[0]): // a Go function's two results: "", ErrWrongLeader
		return fmt.Errorf("%s has both a value and the error %s. %s", o.invocation(), quoteExcerpt(rest[0].text), r.errorAdvice(o))
	}
	return fmt.Errorf("found %s after %s: if a value has spaces or commas, put it in quotes; if this is a comment, begin it with #", quoteExcerpt(rest[0].text), o)
}

// readGetResult parses "?", or a value with an optional version and "ok". It returns the remaining words.
func (r *operationReader) readGetResult(o *Op, result word, rest []word) ([]word, error) {
	if result.is("?") {
		o.Asked = true
		return rest, nil
	}
	isValue := result.quoted || result.value() == "" || strings.ContainsFunc(result.text, alphanumeric)
	if !isValue {
		return nil, r.impossibleResult(o, result)
	}

	o.Result = result.value()
	if !r.options.keyless {
		o.Version, rest = parseVersion(rest)
	}
	if len(rest) == 1 && rest[0].is("ok") {
		rest = nil
	}
	if len(rest) == 0 && result.is("errnokey") {
		o.Version = 0
	}
	return rest, nil
}

// readWriteResult parses a write's one-word reply, and returns the remaining words.
func (r *operationReader) readWriteResult(o *Op, result word, rest []word) ([]word, error) {
	result.quoted = false // quotes only matter for values
	switch {
	case !o.isConditional() && result.isAnyOf("ok done ack"):
	case o.isConditional() && result.is("?"):
		o.Asked = true
	case o.Kind == CAS && result.isAnyOf("ok true success succeeded yes"):
		o.Result = swapped
	case o.Kind == CAS && result.isAnyOf("fail false failure failed no"):
		o.Result = notSwapped
	case o.Kind == VersionedPut && result.isAnyOf("ok errversion errnokey errmaybe"):
		for _, spelling := range [...]string{written, errVersion, errNoKey, errMaybe} {
			if strings.EqualFold(spelling, result.text) {
				o.Result = spelling
			}
		}
	case o.Kind == Put && result.isAnyOf("errversion errnokey errmaybe"):
		return nil, fmt.Errorf("a Put can return %s only if it has a version: write it like %s. "+
			"If your store has no versions and the Put may have taken effect, remove the result, and %s", result.text, r.example(VersionedPut), noReplyAdvice(r.history))
	default:
		return nil, fmt.Errorf("%w. If this is a comment, begin it with #", r.impossibleResult(o, result))
	}
	return rest, nil
}

func (r *operationReader) impossibleResult(o *Op, result word) error {
	return fmt.Errorf("%s cannot have the result %s: write it like %s. %s", o.invocation(), quoteExcerpt(result.text), r.example(o.Kind), r.errorAdvice(o))
}

// errorAdvice explains how to write an operation that returned an error.
func (r *operationReader) errorAdvice(o *Op) string {
	if o.Kind == Get { // a missing key is a result, and removing it could hide a lost write
		return "If the key was missing, write only ErrNoKey as the result. If the Get got another error or no reply, remove the result, and " + noReplyAdvice(r.history)
	}
	// A write without a reply may still take effect.
	return "If it got an error or no reply, remove the result, and " + noReplyAdvice(r.history) + ". If you know that it had no effect, remove the whole operation"
}

// errorName matches the usual names of error constants, such as ErrWrongLeader and ERR_NOT_LEADER.
var errorName = regexp.MustCompile(`^(Err\p{Lu}|ERR_)`)

func namesError(w word) bool {
	w.text = trimPunctuation(w.text)
	return w.isAnyOf(errorWords) || (!w.quoted && errorName.MatchString(w.text))
}

// checkErrorResults rejects a Get that returns an error such as ErrWrongLeader, unless the history writes that word as
// a value. Call it after parsing all operations and initial values.
func (r *operationReader) checkErrorResults() error {
	for _, get := range r.errorResults {
		if o := &r.history.Ops[get]; !isWritten(r.history, get) {
			return fmt.Errorf("line %d: %w", o.Line, r.impossibleResult(o, word{text: o.Result}))
		}
	}
	return nil
}

// isWritten reports whether a Get's result is an initial or written value, or is made of such values.
func isWritten(h *History, get int) bool {
	o := &h.Ops[get]
	value := trimPunctuation(o.Result)
	writesValue := func(write Op) bool { return trimPunctuation(write.Value) == value }
	if h.initial[o.Key].value == value || slices.ContainsFunc(h.Ops, writesValue) {
		return true
	}
	e := newExplainer(h, o.Key)
	if e == nil {
		return false
	}
	chains, _ := chainSearch{explainer: e, mayRepeat: true}.run(get)
	return len(chains) > 0
}

// example returns valid syntax for the given kind, for use in error messages.
func (r *operationReader) example(kind Kind) string {
	if r.options.keyless {
		return [...]string{
			Get: "`R1`, `R?` or `read -> \"\"`", Put: "`W1` or `write 1`", Append: "`A1` or `append 1`", CAS: "`cas OLD NEW -> ok`, with ok, fail or ? as its result",
			VersionedPut: "`put x 1 v0 -> OK`, with a key in each operation",
		}[kind]
	}
	return [...]string{
		Get: "`get x -> 1`, `get x -> \"\"` or `get x -> ?`", Put: "`put x 1`", Append: "`append x 1`",
		CAS: "`cas x OLD NEW -> ok`, with ok, fail or ? as its result", VersionedPut: "`put x 1 v0 -> OK`, with OK, ErrVersion, ErrNoKey, ErrMaybe or ? as its result",
	}[kind]
}

// noReplyAdvice explains how to write a pending operation in h's format.
func noReplyAdvice(h *History) string {
	if h.Diagram {
		return "replace its closing bar with ..., like `|--Wx1--...`"
	}
	return "write - as its end"
}

// expandShortForm replaces words[0] with its parts if it's a short form. words must not be empty.
func (r *operationReader) expandShortForm(line int, words []word) []word {
	form, others := words[0], words[1:]
	if !form.quoted && !r.options.saysKeysNone {
		form.text = strings.TrimRight(form.text, ".!") // "Rx1." ends a sentence
	}
	verb, rest, ok := cutVerbLetter(form)
	if !ok {
		return words
	}

	parts := keyedParts(form)
	switch {
	case r.options.saysKeysNone: // the user has ruled keys out, so any value counts: "Wx1" writes x1
		parts = []word{{text: verb}, {text: rest}}
	case r.options.keyless:
		parts = keylessParts(form)
	case parts == nil && len(others) == 0 && isLettersOnly(rest) && isKeylessShortForm(form): // "Rxab"
		key, value := cutKey(rest)
		parts = []word{{text: verb}, {text: key}, {text: value}}
		r.wordlikeForms = append(r.wordlikeForms, wordlikeForm{op: len(r.history.Ops), text: form.text})
	}
	if parts == nil {
		return words
	}

	if form != words[0] {
		r.history.noteReading("%s in line %d is read without its punctuation.", quoteExcerpt(words[0].text), line)
	}
	return append(parts, others...)
}

// wordlikeForm is a one-word operation such as "Rxab", which keyedParts rejects. It has no arguments, so it isn't a
// misspelt verb, but it could be an ordinary word such as "Abort".
type wordlikeForm struct {
	op   int // index in Ops
	text string
}

// checkWordlikeForms rejects a wordlikeForm unless another operation uses the same key. Call it after parsing all
// operations.
func (r *operationReader) checkWordlikeForms() error {
	for i, form := range r.wordlikeForms {
		o := &r.history.Ops[form.op]
		if len(r.history.opsOn(o.Key)) == 1 {
			return fmt.Errorf("line %d: %w", o.Line, unknownVerb(form.text))
		}
		if i == 0 {
			r.history.noteReading("in the short notation, a key has one letter, so %s is read as %s.", form.text, o)
		}
	}
	return nil
}

var verbs = map[string]Kind{
	"get": Get, "read": Get, "r": Get, "put": Put, "write": Put, "set": Put, "w": Put, "append": Append, "a": Append,
	"cas": CAS, "compare-and-swap": CAS, "compareandswap": CAS, "compare-and-set": CAS, "compareandset": CAS,
}

// isVerb reports whether a word is a verb, or a short form with a key.
func isVerb(w word) bool {
	_, ok := verbs[strings.ToLower(w.text)]
	return ok || keyedParts(w) != nil
}

func unknownVerb(text string) error {
	end := strings.IndexFunc(text, func(r rune) bool { return !alphanumeric(r) && r != '?' })
	if end > 0 && isUnmistakableShortForm(word{text: text[:end]}) {
		return fmt.Errorf("found %s after %s: if the value has punctuation, write it like `put x \"1.5\"`. In a diagram, an operation must end with |, or with ... if it has no reply",
			quoteExcerpt(text[end:]), text[:end])
	}
	return fmt.Errorf("found %s, but the operations are get, put, append and cas, or short forms like Wx1, Rx1 and Ax1", quoteExcerpt(text))
}

func isArrow(w word) bool { return w.isAnyOf(arrow + " returns returned") }

// shortFormError is a parse error in a one-word operation, which another reading may accept.
type shortFormError struct {
	error
	op   Op // as passed to addOperation
	form word
}
