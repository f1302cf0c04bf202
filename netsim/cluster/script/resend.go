package script

// Resend delivers copies of the last [netsim.ResendLimit] distinct messages of a directed link, in
// their order: "resend s2 -> s3", "resend c1 -> s1". It includes lost messages, and passes a cut.
type Resend struct{ From, To Endpoint }

// Verb returns the first word of the action's line.
func (Resend) Verb() string { return "resend" }

// String returns the action's line.
func (a Resend) String() string { return "resend " + linkString(a.From, a.To, true) }

func (Resend) format() int { return formatWithResend }

func (a Resend) check(run limits) *Error { return checkLink(a.From, a.To, run) }

func (a Resend) endpoints() []Endpoint { return []Endpoint{a.From, a.To} }

// resend reads "s2 -> s3". It requires the arrow, because "s2 s3" means both directions in `cut`.
func (p *parser) resend() (action, *Error) {
	const what = "a sender and a receiver"
	from, err := p.endpoint(p.next(), what)
	if err != nil {
		return nil, err
	}
	if t := p.next(); t.kind != tokArrow {
		return nil, p.fail(t, "`resend` takes one direction of a link, with an arrow, "+p.verb.likeExamples())
	}
	to, err := p.endpoint(p.next(), what)
	return Resend{from, to}, err
}

// rewriteDirection rewrites "from s2 to s3" as "s2 -> s3".
func (s *standardizer) rewriteDirection(list []piece) *Error {
	for i := 0; i < len(list); {
		switch p := list[i]; {
		case p.is("to"):
			s.writeWord("->", p.at)
			i++
		case p.is("from") && i == 0, s.isFiller(list, i):
			i++
		default:
			next, err := s.rewriteArgument(list, i)
			if err != nil {
				return err
			}
			i = next
		}
	}
	return nil
}
