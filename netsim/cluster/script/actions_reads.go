package script

import (
	"strings"

	"raftarium/kv"
)

// Servers can handle a Get in three ways: through a log entry, by confirming leadership with a majority (ReadIndex), or
// under a lease. The "reads" action selects one.

var readVerbs = []VerbInfo{
	{
		Name: "reads", Usage: "reads " + strings.Join(ReadsNames, "|"),
		Help:     "Set how servers answer a Get: by an entry in the log, by asking a majority, or by a lease.",
		Examples: []string{"reads index", "reads lease", "reads log"},
		read:     func(args arguments) action { return Reads{readGetMethod(args)} },
	},
}

// Reads sets the method for all later Gets: "reads lease".
type Reads struct{ By kv.Reads }

// Verb returns the first word of the action's line.
func (Reads) Verb() string { return "reads" }

// String returns the action's line.
func (a Reads) String() string { return "reads " + a.By.String() }

func (a Reads) check(limits) *Error { return checkReads(a.By) }

// readGetMethod reads "log", "index" or "lease".
func readGetMethod(args arguments) kv.Reads {
	t := args.next()
	method, ok := kv.ParseReads(t.Lower())
	if !ok {
		args.failExpected(t, QuoteNames(ReadsNames, "or"))
	}
	return method
}

func checkReads(r kv.Reads) *Error {
	if _, ok := kv.ParseReads(r.String()); !ok {
		return &Error{Want: "`reads` takes " + QuoteNames(ReadsNames, "or")}
	}
	return nil
}
