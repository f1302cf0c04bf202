package history

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
)

// reading selects one interpretation of a history's words. See ambiguity.go.
type reading struct {
	keyless          bool // operations have no keys and share one value
	keysNone         bool // the text says so; implies keyless
	dropsPunctuation bool // see trimPunctuation
}

// spelled returns a key or a value as this reading takes it.
func (r reading) spelled(w word) word {
	if r.dropsPunctuation && w.isPunctuated() {
		w.text = trimPunctuation(w.text)
	}
	return w
}

func (w word) isPunctuated() bool {
	return !w.quoted && !w.isCell && !w.isAnyOf(emptyWords) && trimPunctuation(w.text) != w.text
}

// parsedOp is an operation with the text that it came from.
type parsedOp struct {
	Op
	call   *call
	result word // see operationParser
}

// attempt is the result of one reading.
type attempt struct {
	reading
	history *History // without the operations in its unread lines
	misfits int      // the operations that don't fit the grammar
	err     error    // a limit on the times is exceeded
}

func (r reading) read(s *source) attempt {
	h := &History{Diagram: s.isDiagram, Title: s.titleText(), Unread: slices.Clone(s.unread), initial: map[string]state{}}
	if h.Title != "" {
		h.noteReading("line %d is read as a title: %s.", s.title.Number, notation.Quote(h.Title))
	}
	h.readingNotes = append(h.readingNotes, s.notes...)

	ops := make([]parsedOp, 0, len(s.calls))
	for i := range s.calls {
		c := &s.calls[i]
		o := Op{Line: c.line.Number, Client: c.client}
		if c.times.pending {
			o.End = Never
		}
		p := operationParser{reading: r, words: c.words, parts: c.parts}
		if err := p.parse(&o); err != nil {
			h.Unread = append(h.Unread, c.line.Unread(err))
		} else {
			ops = append(ops, parsedOp{o, c, p.result})
		}
	}

	misfits := len(s.calls) - len(ops)

	// An unread line may hold the operation that another line refers to, so those checks wait until all are read.
	initials := initialReader{reading: r, states: h.initial, keys: keysOf(ops), isComplete: len(h.Unread) == 0}
	for _, line := range s.initials {
		isBelow := len(ops) > 0 && line.Number > ops[0].Line
		if err := initials.read(line.Text, isBelow); err != nil {
			h.Unread = append(h.Unread, line.Unread(err))
		}
	}
	if len(h.Unread) == 0 {
		h.Unread = checkAcrossLines(ops, h.initial, r.keyless, s.isDiagram)
	}
	h.Unread = notation.Sorted(h.Unread)

	var times []interval
	for _, o := range ops {
		_, isUnread := slices.BinarySearchFunc(h.Unread, o.Line, func(u UnreadLine, line int) int { return u.Line - line })
		if !isUnread {
			h.Ops = append(h.Ops, o.Op)
			times = append(times, o.call.times)
		}
	}
	nameUnlabelledRows(h.Ops)
	h.Clients, h.Keys = listClientsAndKeys(h.Ops)
	return attempt{r, h, misfits, setTimes(h, times)}
}

// keyUse sums up the operations on one key.
type keyUse struct {
	operations   int
	hasVersions  bool // some operation states a version
	versionedPut bool
}

func keysOf(ops []parsedOp) map[string]keyUse {
	keys := map[string]keyUse{}
	for _, o := range ops {
		use := keys[o.Key]
		use.operations++
		use.hasVersions = use.hasVersions || o.Version != noVersion
		use.versionedPut = use.versionedPut || o.Kind == VersionedPut
		keys[o.Key] = use
	}
	return keys
}

// errorWords are the usual names of errors, apart from constants such as ErrWrongLeader and ERR_NOT_LEADER.
const errorWords = "timeout timedout timed_out error err fail failed failure unavailable " +
	"errmaybe errversion errtimeout errwrongleader wrongleader wrong_leader notleader not_leader " +
	"nokey no_key notfound not_found keynotfound key_not_found keyerror"

var (
	errorConstant   = regexp.MustCompile(`^(Err\p{Lu}|ERR_)`)
	trailingVersion = regexp.MustCompile(` v\d+$`)
)

func namesError(w word) bool {
	text := strings.ReplaceAll(trimPunctuation(w.text), " ", "")
	return !w.quoted && (oneOf(text, errorWords) || errorConstant.MatchString(text))
}

// checkAcrossLines returns the lines that have two readings, given the other lines.
func checkAcrossLines(ops []parsedOp, initial map[string]state, keyless, inDiagram bool) (unread []UnreadLine) {
	keys := keysOf(ops)
	hasVersionedPut := slices.ContainsFunc(ops, func(o parsedOp) bool { return o.Kind == VersionedPut })
	written := map[string]bool{"": true}
	for _, o := range ops {
		written[o.Value] = true
		written[initial[o.Key].value] = true
	}

	spellings := map[string]string{} // the first spelling of each key, by its lower case
	for _, o := range ops {
		first, seen := spellings[strings.ToLower(o.Key)]
		if !seen {
			first = o.Key
			spellings[strings.ToLower(o.Key)] = first
		}
		verb := o.call.words[0].text
		isUnwritten := o.Kind == Get && !written[o.Result]

		var err error
		switch {
		case first != o.Key:
			err = notation.TwoReadings(o.Key, fmt.Sprintf("the key %s or another one: spell it the same, or rename it", notation.Quote(first)))
		case !keyless && couldBeWord(verb) && keys[o.Key].operations == 1:
			err = notation.TwoReadings(verb, "a word or an operation on a key that nothing else uses: write an operation in full, like `put x ab`")
		case isUnwritten && namesError(o.result):
			err = notation.TwoReadings(o.Result, "a value or an error. Put a value in quotes. For a missing key, write ErrNoKey. "+
				"For another error, remove the result, and "+noReplyAdvice(inDiagram))
		case isUnwritten && !o.result.quoted && keys[o.Key].versionedPut && trailingVersion.MatchString(o.Result):
			err = notation.TwoReadings(o.Result, "one value, or a value and its version: put a value in quotes, or the version in its own column")
		case o.Kind == Get && o.Version != noVersion && o.Result != "" && !hasVersionedPut && initial[o.Key].version == 0:
			err = notation.TwoReadings(fmt.Sprint("v", o.Version), "part of the value, or a version that no Put has: put a value with spaces in quotes")
		}
		if err != nil {
			unread = append(unread, o.call.line.Unread(err))
		}
	}
	return unread
}

// noReplyAdvice explains how to write a pending operation.
func noReplyAdvice(inDiagram bool) string {
	if inDiagram {
		return "replace its closing bar with ..., like `|--Wx1--...`"
	}
	return "write - as its end"
}
