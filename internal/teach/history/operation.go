package history

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// operationParser parses one operation. Once a short form such as "Wx1" is expanded, its words have this order. A
// history without keys has neither keys nor versions.
//
//	verb  key  values  version  arrow  result
//	get   x                     ->     1
//	put   x    1       v0       ->     OK
//	cas   x    1 2              ->     fail
//
// A part that the words leave out may come from its own column.
type operationParser struct {
	reading
	words []word            // still to be read
	parts [columnCount]word // likewise

	result word // a Get's result as it's written
}

var verbs = map[string]Kind{
	"get": Get, "read": Get, "r": Get, "put": Put, "write": Put, "set": Put, "w": Put, "append": Append, "a": Append,
	"cas": CAS, "compare-and-swap": CAS, "compareandswap": CAS, "compare-and-set": CAS, "compareandset": CAS,
}

func isVerb(text string) bool {
	_, ok := verbs[strings.ToLower(text)]
	return ok
}

// parse sets o's kind, arguments and result. o.End must show whether there is a reply.
func (p *operationParser) parse(o *Op) error {
	p.expandShortForm()
	verb := p.peek()
	if !isVerb(verb.text) {
		if p.keyless {
			return verb.misfit("an operation without a key, like `write 1` or `W1`")
		}
		return verb.misfit("an operation, like `put x 1` or `Wx1`")
	}
	p.words = p.words[1:]
	o.Kind = verbs[strings.ToLower(verb.text)]
	o.Version = noVersion

	if err := p.readArguments(o); err != nil {
		return err
	}
	if p.peek().isArrow() {
		p.words = p.words[1:]
	}
	if err := p.readResult(o); err != nil {
		return err
	}

	rest := append(slices.Clip(p.words), p.parts[:]...)
	if i := slices.IndexFunc(rest, word.exists); i >= 0 {
		if o.Pending() {
			return rest[i].misfit("the end of the operation, because it got no reply")
		}
		return rest[i].misfit("the end of the operation")
	}
	return nil
}

func (p *operationParser) peek() word {
	if len(p.words) == 0 {
		return word{}
	}
	return p.words[0]
}

// take returns the next word, or else the cell in the given column. It returns the zero word if there is neither.
func (p *operationParser) take(column int) (w word) {
	if next := p.peek(); next.exists() && !next.isArrow() {
		p.words = p.words[1:]
		return p.spelled(next)
	}
	w, p.parts[column] = p.parts[column], word{}
	return w
}

// takeValue is like take, but returns an error for a missing word, and for one that can't be a key or a value.
func (p *operationParser) takeValue(column int, want string) (word, error) {
	w := p.take(column)
	// Unless the user has ruled keys out, "put x:1" more likely has a key than the value x:1.
	mayHideKey := p.keyless && !p.keysNone && !w.quoted && !w.isCell && strings.ContainsAny(strings.Trim(w.text, ",;<"), ",;:<←")
	switch {
	case !w.exists():
		return w, p.peek().misfit(want)
	case w.want != "", mayHideKey, w.is("?"):
		return w, w.misfit(want)
	}
	return w, nil
}

func (p *operationParser) expandShortForm() {
	form := p.peek()
	verb, rest, ok := cutVerbLetter(form.text)
	var parts []word
	switch {
	case !ok || form.quoted:
	case p.keysNone: // the user has ruled keys out, so any value counts: "Wx1" writes x1
		parts = []word{{text: verb}, {text: rest}}
	case p.keyless:
		parts = keylessParts(form.text)
	case len(p.words) == 1 || !couldBeWord(form.text): // unlike "Apend x 1"
		parts = keyedParts(form.text)
	}
	if parts != nil {
		p.words = append(parts, p.words[1:]...)
	}
}

func (p *operationParser) readArguments(o *Op) error {
	const wantValue = "a value, like 1, or nil for an empty one"
	if !p.keyless {
		key, err := p.takeValue(keyColumn, "a key, like x")
		if err != nil || key.text == noKey {
			return cmp.Or(err, key.misfit("a key, like x"))
		}
		o.Key = key.text
	}
	if o.Kind == Get {
		return nil
	}

	if o.Kind == CAS {
		old, err := p.takeValue(oldColumn, wantValue)
		if err != nil {
			return err
		}
		o.Old = old.value()
	} else if p.peek().is("=") && !p.keyless { // "put x=1"
		p.words = p.words[1:]
	}
	value, valueErr := p.takeValue(valueColumn, wantValue)

	// A versioned Put has no verb of its own, so we recognise it by the trailing version.
	if o.Kind == Put {
		if o.Version = p.takeVersion(); o.Version != noVersion {
			o.Kind = VersionedPut
		}
	}
	if o.Kind == Put && value.is("?") {
		o.writesUnknown = true
		return nil
	}
	o.Value = value.value()
	return valueErr
}

// takeVersion reads a word like "v3", or a number in the version's column. Without either, it returns noVersion.
func (p *operationParser) takeVersion() int {
	if p.keyless {
		return noVersion
	}
	if version, ok := parseVersion(p.peek()); ok {
		p.words = p.words[1:]
		return version
	}
	version, ok := parseVersion(word{text: "v" + strings.TrimLeft(p.parts[versionColumn].text, "vV")})
	if !ok {
		return noVersion
	}
	p.parts[versionColumn] = word{}
	return version
}

func parseVersion(w word) (version int, ok bool) {
	number, ok := strings.CutPrefix(strings.ToLower(w.text), "v")
	if !ok || w.quoted || !isDigits(number) || len(number) >= 9 {
		return noVersion, false
	}
	version, _ = strconv.Atoi(number) // it has only digits
	return version, true
}

// readResult reads the reply, if the operation got one.
func (p *operationParser) readResult(o *Op) error {
	switch {
	case o.Pending():
		return nil
	case o.Kind == Get:
		return p.readValueResult(o)
	}

	result := p.take(resultColumn)
	reply := word{text: result.text} // quotes only matter for values
	switch {
	case !o.isConditional() && (!result.exists() || reply.isAnyOf("ok done ack")):
	case !o.isConditional():
		return result.misfit("the end of the operation")
	case reply.is("?"):
		o.Asked = true
	case o.Kind == CAS && reply.isAnyOf("ok true success succeeded yes"):
		o.Result = swapped
	case o.Kind == CAS && reply.isAnyOf("fail false failure failed no"):
		o.Result = notSwapped
	case o.Kind == CAS:
		return result.misfit("the result ok, fail or ?")
	default:
		replies := []string{written, errVersion, errNoKey, errMaybe}
		i := slices.IndexFunc(replies, reply.is)
		if i < 0 {
			return result.misfit("the result of a Put with a version: OK, ErrVersion, ErrNoKey, ErrMaybe or ?")
		}
		o.Result = replies[i]
	}
	return nil
}

// readValueResult reads "?", or a value with an optional version and "ok". A table may have the value in its column.
func (p *operationParser) readValueResult(o *Op) error {
	const want = "a result, like 1, nil for an empty one, or ?"
	column := resultColumn
	if p.parts[valueColumn].exists() {
		column = valueColumn
	}
	result, err := p.takeValue(column, want)
	isValue := result.quoted || result.value() == "" || strings.ContainsFunc(result.text, alphanumeric)
	switch {
	case result.is("?"):
		o.Asked = true
		return nil
	case err != nil || !isValue:
		return cmp.Or(err, result.misfit(want))
	}

	p.result = result
	o.Result = result.value()
	o.Version = p.takeVersion()
	if result.is(errNoKey) && o.Version == noVersion {
		o.Version = 0
	}
	if p.peek().is("ok") || (!p.peek().exists() && p.parts[resultColumn].is("ok")) {
		p.take(resultColumn)
	}
	return nil
}
