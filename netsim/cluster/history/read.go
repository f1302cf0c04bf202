package history

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"raftarium/netsim/cluster/script/plain"
)

// MaxText is the size limit of a history's file, in bytes.
const MaxText = 128 << 10

// The limits of the operations in a history, and of the bytes in a line.
const (
	maxOps  = 256
	maxLine = 2000
)

const (
	initialWords = "initial initially init"
	bothForms    = "`c1 0 4 put x 1` (client, start, end, operation) or `C1: |-Wx1-|`"
)

// lines decodes a text, and removes its invisible characters.
func lines(text string) []string {
	return strings.Split(strings.Map(func(r rune) rune {
		if r == '\ufeff' || r == '\u200b' || r == '\u200e' || r == '\u200f' || r == '\u2060' {
			return -1
		}
		return r
	}, plain.Text([]byte(text))), "\n")
}

// Is reports whether a text is meant as a history. It may still have mistakes.
func Is(text string) bool {
	return slices.ContainsFunc(lines(text[:min(len(text), MaxText)]), func(line string) bool {
		line = line[:min(len(line), maxLine)]
		words, _ := cells(line)
		if isRow(words) {
			return len(words) > 3 && isVerb(words[3])
		}
		words, _ = split(strings.Map(func(r rune) rune {
			if isStroke(r) || isBar(r) {
				return ' '
			}
			return r
		}, line))
		return isDiagram(line) && slices.ContainsFunc(words[:min(len(words), 3)], isVerb)
	})
}

func isVerb(w word) bool {
	_, ok := verbs[strings.ToLower(w.text)]
	return ok || expand(w) != nil
}

// isRow reports whether words begin like a row of a table.
func isRow(words []word) bool {
	if len(words) < 3 || len(words) > 3 && words[3].is("point points pts mark marks") { // the title of a question
		return false
	}
	_, start := parseTime(words[1])
	_, end := parseTime(words[2])
	return start && (end || oneOf(words[2].text, neverWords)) || len(words) > 4 && isVerb(words[3]) && (start || end) && len(words[3].text) > 2
}

// Read reads a history as a table or as a diagram. The text may be in any encoding that package plain
// knows. An error names its line.
func Read(text string) (*History, error) {
	if len(text) > MaxText {
		return nil, fmt.Errorf("a history has at most %d kB", MaxText>>10)
	}
	all := lines(text)
	h, err := read(all, narrow)
	if err != nil {
		return nil, err
	}
	h.Text = strings.Join(all, "\n")
	if h.Diagram {
		err = h.checkColumns(all)
	}
	if err == nil {
		err = h.checkKeys()
	}
	if err == nil {
		err = h.checkInstants()
	}
	if err != nil {
		return nil, err
	}
	return h, nil
}

func read(all []string, width widths) (*History, error) {
	h := &History{initial: map[string]state{}}
	for i, line := range all {
		before := len(h.Ops)
		if err := h.readLine(i+1, line, width); err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		if len(h.Ops) > maxOps {
			return nil, fmt.Errorf("line %d: a history has at most %d operations", i+1, maxOps)
		}
		// Such a line may be a damaged operation, or the title of a second history.
		if n := len(h.ignoredLines); before > 0 && len(h.Ops) > before && n > 0 && h.ignoredLines[n-1] > h.Ops[0].Line {
			return nil, fmt.Errorf("line %d: %w", h.ignoredLines[n-1], notAnOperation(all[h.ignoredLines[n-1]-1]))
		}
	}
	if len(h.Ops) == 0 {
		return nil, errors.New("there is no operation: write each like " + bothForms)
	}
	h.nameClients()
	for _, n := range h.ignoredLines {
		if h.hasClient(all[n-1]) {
			return nil, fmt.Errorf("line %d: %w", n, notAnOperation(all[n-1]))
		}
	}
	return h, nil
}

// hasClient reports whether a line begins with the name of a client, or a name like those of the clients.
func (h *History) hasClient(line string) bool {
	words := bare(line)
	if len(words) == 0 {
		return false
	}
	name := words[0].text
	if len(words) > 1 && digits(words[1].text) {
		name += words[1].text
	}
	stem := func(name string) string { return strings.ToLower(strings.TrimRight(name, "0123456789 ")) }
	labelled := strings.HasPrefix(strings.TrimSpace(line), name+":")
	return slices.ContainsFunc(append([]string{"c", "client"}, h.Clients...), func(c string) bool {
		return stem(c) == stem(name) && (len(stem(name)) < len(name) || labelled || len(name) > 1 && name == c) || labelled && len(c) == 1 && len(name) == 1 && c != "c"
	})
}

// checkInstants refuses two clients that both turn to another key at one instant. Their operations can
// then form a cycle, which a search of each key alone does not find.
func (h *History) checkInstants() error {
	var turns []*Op
	for i := range h.Ops {
		o := &h.Ops[i]
		if !slices.ContainsFunc(h.Ops, func(p Op) bool { return p.touches(o) && p.Key != o.Key }) {
			continue
		}
		for _, p := range turns {
			if p.Start == o.Start && p.Client != o.Client {
				return fmt.Errorf("line %d: at time %v, both %s and %s get a reply and begin on another key: start one operation later, like %v",
					o.Line, o.Start, p.Client, o.Client, o.Start+unit/10)
			}
		}
		turns = append(turns, o)
	}
	return nil
}

// isHalfOpen reports whether the first brackets of a row are like [0,2) or (0,2].
func isHalfOpen(line string) bool {
	from, to := strings.IndexAny(line, "[("), strings.IndexAny(line, "])")
	return from >= 0 && to > from && (line[from] == '[') != (line[to] == ']') && strings.Trim(line[from+1:to], "0123456789.,; ") == ""
}

func notAnOperation(line string) error {
	return fmt.Errorf("found %s, but expected an operation like %s. Begin a remark with #", quoteStart(strings.TrimSpace(line)), bothForms)
}

func (h *History) readLine(number int, line string, width widths) error {
	if len(line) > maxLine {
		return fmt.Errorf("a line has at most %d bytes", maxLine)
	}
	words, closed := cells(line)
	row, diagram := isRow(words), isDiagram(line)
	switch {
	case len(words) == 0 && closed, !strings.ContainsFunc(line, alphanumeric), strings.HasPrefix(strings.TrimSpace(line), "//"):
		return nil
	case strings.ContainsFunc(line, func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) }):
		return fmt.Errorf("%s has a control character: save the file as plain text", quoteStart(line))
	case row && isHalfOpen(line):
		return errors.New("an interval must include both ends: write [0,2) like `c1 0 1.9 put x 1`")
	case len(words) > 0 && words[0].is(initialWords) && closed:
		return h.readInitial(words[1:])
	case !row && !diagram:
		words, _ = split(strings.ReplaceAll(line, "#", " ")) // a cell such as #N/A must not hide an operation
		return h.readOther(number, line, words)
	case len(h.Ops) > 0 && h.Diagram == row:
		return errors.New("a history is either a table or a diagram, because their times have different units")
	case !row:
		h.Diagram = true
		return h.readBars(number, line, width)
	case !closed:
		return errQuote
	}
	o := Op{Line: number, Client: words[0].text, End: Never}
	var ok bool
	if o.Start, ok = parseTime(words[1]); !ok {
		return fmt.Errorf("the start is %s, but expected a number without a unit, like 4 or 4.5", quoteStart(words[1].text))
	}
	if !oneOf(words[2].text, neverWords) {
		if o.End, ok = parseTime(words[2]); !ok {
			return fmt.Errorf("the end is %s, but expected a number like 4 or 4.5, or - for no reply", quoteStart(words[2].text))
		}
	}
	if o.End < o.Start {
		return fmt.Errorf("the end %v is before the start %v: write it like `c1 0 4 put x 1`", o.End, o.Start)
	}
	err := o.parse(words[3:])
	h.Ops = append(h.Ops, o)
	return err
}

// readInitial reads keys, each with a value and perhaps a version.
func (h *History) readInitial(words []word) error {
	wrong := errors.New("write an initial value like `initial x 0`, or with a version like `initial x 0 v1`")
	if n := len(words); n > 0 && !words[n-1].quoted { // the end of a sentence
		words[n-1].text = strings.TrimSuffix(words[n-1].text, ".")
	}
	words = slices.DeleteFunc(words, func(w word) bool { return w.is("is and value values of state") || w == word{} })
	for first := true; first || len(words) > 0; first = false {
		if len(words) < 2 {
			return wrong
		}
		key, s := words[0].text, state{words[1].value(), noVersion}
		if words = words[2:]; len(words) > 0 && !(len(words) > 1 && words[0].text == "v") {
			s.version, words = parseVersion(words)
		}
		if _, twice := h.initial[key]; twice {
			return fmt.Errorf("the key %s already has an initial value", quoteIfNeeded(key))
		}
		h.initial[key] = s
	}
	return nil
}

// columns has the headings of a table's columns, in their order.
var columns = [...]string{
	"client process thread", "start begin call invoke invoked invocation sent from", "end finish return returned response received to",
	"operation op type action request", "key", "old expected", "value new argument arguments", "version", "result output reply",
}

const columnOrder = "the columns must be in this order: client, start, end, operation, key, value, result"

// readHeading reports whether a line without numbers is the heading of a table, and checks its words.
func readHeading(line string, words []word) (is bool, err error) {
	words = slices.DeleteFunc(slices.Clone(words), func(w word) bool { return w.is("time id at s ms") })
	last, known := 0, 0
	for n, w := range words {
		name, _, _ := strings.Cut(w.text, "_")
		i := slices.IndexFunc(columns[:], func(names string) bool { return oneOf(strings.TrimSuffix(strings.ToLower(name), "time"), names) })
		if i >= 0 {
			known++
		}
		if err == nil && (n > 0 && n < 3 && i != n || n >= 3 && i < last || n == 0 && i > 0) {
			err = fmt.Errorf("found the column %s, but %s, like `c1 0 4 put x 1`", quoteStart(w.text), columnOrder)
		}
		last = i
	}
	separated := len(strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(",;|\t", r) }))
	return known >= 3 && 2*known > len(words) || separated > 3 && len(words) <= separated+1 ||
		len(words) < 8 && slices.ContainsFunc(words, func(w word) bool { return w.is("duration latency elapsed") }), err
}

// readOther skips the heading of a table, and text such as a title or the question. It refuses text that
// could change the answer.
func (h *History) readOther(number int, line string, words []word) error {
	numbers := strings.ContainsFunc(line, unicode.IsDigit)
	if is, err := readHeading(line, words); is && !numbers {
		return err
	}
	if isDrawn(line) {
		return notAnOperation(line)
	}
	words = bare(line)
	for i, w := range words {
		_, verb := verbs[strings.ToLower(w.text)]
		switch starts := w.is("start starts begin begins") && i+1 < len(words) && words[i+1].is("at as with out"); {
		case (starts || w.is(initialWords+" initialized initialised")) && (numbers || strings.Contains(line, "zero")):
			return fmt.Errorf("%s seems to state an initial value: write it like `initial x 0`, or begin the line with #", quoteStart(strings.TrimSpace(line)))
		case i < 6 && len(words) < 12 && (isShort(w) || verb && len(w.text) > 1 && (numbers || i < 2 && len(words) < 6)):
			return notAnOperation(line)
		}
	}
	h.ignoredLines = append(h.ignoredLines, number)
	return nil
}

// nameClients lists the clients and the keys. It names the rows of a diagram that have no label.
func (h *History) nameClients() {
	taken := func(name string) bool {
		return slices.ContainsFunc(h.Ops, func(o Op) bool { return strings.EqualFold(o.Client, name) })
	}
	for i := range h.Ops {
		o := &h.Ops[i]
		if o.Client == "" && i > 0 && h.Ops[i-1].Line == o.Line {
			o.Client = h.Ops[i-1].Client
		}
		for n := 1; o.Client == ""; n++ {
			if name := fmt.Sprint("C", n); !taken(name) {
				o.Client = name
			}
		}
		if strings.ContainsFunc(o.Client, func(r rune) bool { return !unicode.IsPrint(r) }) {
			o.Client = quoteStart(o.Client)
		}
		if !slices.Contains(h.Clients, o.Client) {
			h.Clients = append(h.Clients, o.Client)
		}
		if !slices.Contains(h.Keys, o.Key) {
			h.Keys = append(h.Keys, o.Key)
		}
	}
}

// checkKeys refuses keys and versions with two meanings, and completes the initial states.
func (h *History) checkKeys() error {
	for _, o := range h.Ops {
		if k := slices.IndexFunc(h.Keys, func(key string) bool { return strings.EqualFold(key, o.Key) }); h.Keys[k] != o.Key {
			return fmt.Errorf("line %d: the keys %s and %s differ only in case: use one spelling, or two names", o.Line, quoteIfNeeded(h.Keys[k]), quoteIfNeeded(o.Key))
		}
		hasPut := slices.ContainsFunc(h.Ops, func(p Op) bool { return p.Kind == VersionedPut })
		if o.Kind == Get && o.Version != noVersion && o.Result != "" && !hasPut && h.initial[o.Key].version <= 0 {
			return fmt.Errorf("line %d: the result has two parts, but no Put has a version: put a value with blanks or commas in quotes", o.Line)
		}
	}
	var keys []string
	for key := range h.initial {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	for _, key := range keys {
		switch s := h.initial[key]; {
		case !slices.Contains(h.Keys, key):
			return fmt.Errorf("no operation uses the key %s, which has an initial value: write it like `initial %s 0`", quoteIfNeeded(key), quoteIfNeeded(h.Keys[0]))
		case s.version != noVersion:
		case s.value != "" && h.versioned(key):
			return fmt.Errorf("the key %[1]s has versions, so its initial value needs one: write it like `initial %[1]s %s v1`", quoteIfNeeded(key), quoteIfNeeded(s.value))
		default:
			h.initial[key] = state{value: s.value}
		}
	}
	return nil
}
