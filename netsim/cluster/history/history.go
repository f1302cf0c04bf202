// Package history answers the exam question "Is this history linearizable?" for a history that a
// person wrote down. It reads tables and diagrams, searches for an order, explains a contradiction,
// and generates such questions.
//
// Its model has operations that the service lacks, and its search lists all outcomes. So it shares no
// code with the judge of a run, which finds one order in a long history.
package history

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
)

// Time is an instant, in millionths of the history's unit. The unit of a diagram is a column.
type Time int64

const (
	unit Time = 1_000_000
	// Never is the end of an operation without a reply.
	Never Time = 1 << 62
)

// String returns the time as a decimal number, or "-" for Never.
func (t Time) String() string {
	if t == Never {
		return "-"
	}
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%06d", t/unit, t%unit), "0"), ".")
}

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

// noVersion stands for a version that the history does not state.
const noVersion = -1

// Op is an operation of a client.
type Op struct {
	Line       int
	Client     string
	Start, End Time
	Kind       Kind
	Key        string
	// Value is the value that a write writes, and Old the one that a CAS expects.
	Value, Old string
	// Version is the version that a VersionedPut expects or a Get returns, or noVersion.
	Version int
	// Result is the value that a Get returns, or the reply to a CAS or a VersionedPut.
	Result string
	// Asked marks the result "?".
	Asked bool
}

// Pending reports whether the operation has no reply. It takes effect at any later time, or never.
func (o *Op) Pending() bool { return o.End == Never }

// precedes reports whether o returned before next began. Equal times of different clients overlap.
func (o *Op) precedes(next *Op) bool { return o.End < next.Start || o.meets(next) }

// meets reports whether the client of o begins next at the instant at which o returns. The lines order
// two operations without a duration.
func (o *Op) meets(next *Op) bool {
	return o.End == next.Start && o.Client == next.Client && (o.Start < next.End || o.Line < next.Line)
}

// constrains reports whether the operation has a result that an order must explain.
func (o *Op) constrains() bool {
	return !o.Pending() && !o.Asked && (o.Kind == Get || o.Kind >= CAS && o.Result != errMaybe)
}

// state is the state of a key. Each write raises its version, which is 0 for a missing key.
type state struct {
	value   string
	version int
}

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

// call returns the operation without its result, such as "Put(x,1)".
func (o *Op) call() string {
	args := show(o.Key)
	switch o.Kind {
	case Put, Append:
		args += "," + show(o.Value)
	case CAS:
		args += "," + show(o.Old) + "," + show(o.Value)
	case VersionedPut:
		args += "," + show(o.Value) + ",v" + strconv.Itoa(o.Version)
	}
	return [...]string{"Get", "Put", "Append", "CAS", "Put"}[o.Kind] + "(" + args + ")"
}

// result returns the stated result, or "" if there is none.
func (o *Op) result() string {
	switch {
	case o.Asked:
		return "?"
	case o.Kind != Get || o.Pending():
		return o.Result
	}
	return state{o.Result, o.Version}.text(o.Version != noVersion)
}

// String returns the operation with its result, such as "Get(x)=12". [Read] accepts this form.
func (o *Op) String() string {
	if r := o.result(); r != "" {
		return o.call() + "=" + r
	}
	return o.call()
}

func (s state) text(versioned bool) string {
	switch {
	case !versioned:
		return show(s.value)
	case s == state{}:
		return errNoKey
	}
	return show(s.value) + " v" + strconv.Itoa(s.version)
}

// show quotes a value unless it is a plain word.
func show(value string) string {
	if value == "" || oneOf(value, emptyWords) || strings.ContainsFunc(value, func(r rune) bool { return !alphanumeric(r) }) {
		return strconv.Quote(value)
	}
	return value
}

func alphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// History is a set of operations with the initial states of their keys.
type History struct {
	// Text is the text from which it was read.
	Text string
	Ops  []Op
	// Clients and Keys are in the order of their first use.
	Clients, Keys []string
	// Diagram reports that the times are the columns of a diagram.
	Diagram bool

	initial map[string]state
	ignored []int // the numbers of the lines with other text
}

// versioned reports whether an operation on the key states a version.
func (h *History) versioned(key string) bool {
	for i := range h.Ops {
		if o := &h.Ops[i]; o.Key == key && o.Version != noVersion {
			return true
		}
	}
	return false
}

// name identifies an operation in a sentence.
func (h *History) name(i int) string { return h.nameAs(i, (*Op).String) }

// nameAs is like name, with a given form of the operation. It adds the start if that form is ambiguous.
func (h *History) nameAs(i int, form func(*Op) string) string {
	o := &h.Ops[i]
	name := o.Client + "'s " + form(o)
	for k := range h.Ops {
		if k != i && h.Ops[k].Client == o.Client && form(&h.Ops[k]) == form(o) {
			return name + " from " + h.instant(o.Start)
		}
	}
	return name
}

func (h *History) instant(t Time) string {
	if h.Diagram {
		return "column " + t.String()
	}
	return "time " + t.String()
}
