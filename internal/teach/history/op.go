package history

import (
	"strconv"
	"strings"
	"unicode"
)

// Kind is the kind of an operation.
type Kind uint8

// The kinds of operations.
const (
	Get Kind = iota
	Put
	Append
	CAS          // writes if the key has the value Old
	VersionedPut // writes if the key has the version Version
)

// The results of CAS and VersionedPut.
const (
	swapped    = "ok"
	notSwapped = "fail"
	written    = "OK"
	errVersion = "ErrVersion"
	errNoKey   = "ErrNoKey"
	errMaybe   = "ErrMaybe"
)

// noVersion means that the history doesn't state a version.
const noVersion = -1

// noKey is the key of all operations in a history without keys.
const noKey = ""

// Op is one client operation.
type Op struct {
	Line       int
	Client     string
	Start, End Time
	Kind       Kind
	// Key is "" in a history without keys.
	Key string
	// Value is the value to write, and Old is the value that a CAS expects.
	Value, Old string
	// Version is the version that a VersionedPut expects or a Get returns, or noVersion.
	Version int
	// Result is the value that a Get returns, or the reply to a CAS or a VersionedPut.
	Result string
	// Asked is true if the result is "?".
	Asked bool

	writesUnknown bool // a Put with the value "?"
	index         int  // position in History.Ops; set only by opsOn
}

// Pending reports whether the operation has no reply. If so, it may take effect at any time after its start, or never.
func (o *Op) Pending() bool { return o.End == Never }

// precedes reports whether o returned before next began. If the times are equal, different clients' operations overlap.
func (o *Op) precedes(next *Op) bool { return o.End < next.Start || o.touches(next) }

// touches reports whether o's client starts next at exactly the time o returns. A client waits for its reply, so the
// two don't overlap.
func (o *Op) touches(next *Op) bool {
	// Two instantaneous operations at the same time are ordered by line number.
	comesFirst := o.Start < next.End || o.Line < next.Line
	return o.End == next.Start && o.Client == next.Client && comesFirst
}

// hasStatedResult reports whether the operation has a result that an order must explain.
func (o *Op) hasStatedResult() bool {
	if o.Pending() || o.Asked {
		return false
	}
	if o.Kind == Get {
		return true
	}
	return o.isConditional() && o.Result != errMaybe
}

// isConditional reports whether the operation is a write that can fail.
func (o *Op) isConditional() bool { return o.Kind == CAS || o.Kind == VersionedPut }

// apply returns the state after the operation, and its reply.
func (o *Op) apply(s state) (next state, reply string) {
	switch {
	case o.Kind == Get:
		return s, s.value
	case o.Kind == Append:
		return state{s.value + o.Value, s.version + 1}, ""
	case o.Kind == CAS && s.value != o.Old:
		return s, notSwapped
	case o.Kind == CAS:
		reply = swapped
	case o.Kind == VersionedPut && s.version == o.Version:
		reply = written
	case o.Kind == VersionedPut && s.version == 0:
		return s, errNoKey
	case o.Kind == VersionedPut:
		return s, errVersion
	}
	return state{o.Value, s.version + 1}, reply
}

// matchesResult reports whether the operation returns its stated result, if any, when applied to before.
func (o *Op) matchesResult(before state) bool {
	if !o.hasStatedResult() {
		return true
	}
	_, reply := o.apply(before)
	wrongVersion := o.Kind == Get && o.Version != noVersion && o.Version != before.version
	return reply == o.Result && !wrongVersion
}

// withValue returns a copy of the operation that writes value.
func (o *Op) withValue(value string) *Op {
	known := *o
	known.Value = value
	return &known
}

// invocation returns the operation without its result, such as "Put(x,1)".
func (o *Op) invocation() string {
	var args []string
	if o.Key != noKey {
		args = append(args, quoteIfNeeded(o.Key))
	}
	if o.Kind == CAS {
		args = append(args, quoteIfNeeded(o.Old))
	}
	if o.writesUnknown {
		args = append(args, "?")
	} else if o.Kind != Get {
		args = append(args, quoteIfNeeded(o.Value))
	}
	if o.Kind == VersionedPut {
		args = append(args, "v"+strconv.Itoa(o.Version))
	}
	return [...]string{"Get", "Put", "Append", "CAS", "Put"}[o.Kind] + "(" + strings.Join(args, ",") + ")"
}

// statedResult returns the result as the history states it, or "" if there is none.
func (o *Op) statedResult() string {
	switch {
	case o.Asked:
		return "?"
	case o.Kind != Get || o.Pending():
		return o.Result
	}
	return state{o.Result, o.Version}.text(o.Version != noVersion)
}

// replyText formats a reply for display. If versioned is set, a Get's reply includes the version.
func (o *Op) replyText(before state, reply string, versioned bool) string {
	if o.Kind == Get {
		return before.text(versioned)
	}
	return reply
}

// String returns the operation with its result, such as "Get(x)=12". [Read] accepts this form.
func (o *Op) String() string {
	if r := o.statedResult(); r != "" {
		return o.invocation() + "=" + r
	}
	return o.invocation()
}

// state is a key's value and version. The version is 0 for a missing key, and each write increments it.
type state struct {
	value   string
	version int
}

// text formats the value for display, optionally with its version.
func (s state) text(versioned bool) string {
	switch {
	case !versioned:
		return quoteIfNeeded(s.value)
	case s == state{}:
		return errNoKey
	}
	return quoteIfNeeded(s.value) + " v" + strconv.Itoa(s.version)
}

// quoteIfNeeded quotes a value unless it is a plain word. A word such as nil needs quotes too, because
// it would be read as the empty value.
func quoteIfNeeded(value string) string {
	if value == unknownValue {
		return unknownText
	}
	if appended, ok := strings.CutPrefix(value, unknownValue); ok {
		return unknownText + quoteIfNeeded(appended)
	}
	if value == "" || oneOf(value, emptyWords) || strings.ContainsFunc(value, func(r rune) bool { return !alphanumeric(r) }) {
		return strconv.Quote(value)
	}
	return value
}

// valueName returns the key's display name, or "the value" in a keyless history.
func valueName(key string) string {
	if key == noKey {
		return "the value"
	}
	return quoteIfNeeded(key)
}

func alphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
