package script

import "raftarium/netsim/cluster/script/internal/lex"

// Resend redelivers the last [netsim.ResendLimit] distinct messages sent in one direction of a link, in order: "resend
// s2 -> s3", "resend c1 -> s1". It includes lost messages, and works even if the link is cut.
type Resend struct{ From, To Endpoint }

// Verb returns the first word of the action's line.
func (Resend) Verb() string { return "resend" }

// String returns the action's line.
func (a Resend) String() string { return "resend " + linkString(a.From, a.To, true) }

func (Resend) format() int { return formatWithResend }

func (a Resend) check(run limits) *Error { return checkLink(a.From, a.To, run) }

func (a Resend) endpoints() []Endpoint { return []Endpoint{a.From, a.To} }

// readResend reads "s2 -> s3". It requires the arrow, because "s2 s3" means both directions in `cut`.
func readResend(args arguments) action {
	const what = "a sender and a receiver"
	from := args.endpoint(args.next(), what)
	if t := args.next(); t.Kind != lex.Arrow {
		args.failExpected(t, "one direction of a link, with an arrow")
	}
	return Resend{from, args.endpoint(args.next(), what)}
}
