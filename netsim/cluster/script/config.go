package script

import (
	"cmp"
	"strings"
)

// This file converts between the fields of a [Config] and their text. A header line such as "latency
// 1ms..10ms" and the flag of the same name share one syntax, so both are read here.

// Set parses the value of a header line or flag into c: Set("latency", "1ms..10ms"). On an
// error, which is an *[Error], c is unchanged.
func (c *Config) Set(name, value string) error {
	lower := strings.ToLower(name)
	header := lookup(headers, lower)
	if header == nil {
		return &Error{Found: quoteShort(name), Want: unknownHeader(lower, name)}
	}
	if err := c.readFlag(header, value); err != nil {
		err.Column = 0 // the user has typed no line
		return err
	}
	return nil
}

// readFlag reads the value of a header as it was typed or, if that fails, in its standard spelling.
func (c *Config) readFlag(header *VerbInfo, value string) *Error {
	p, err := newParser(value)
	if err != nil {
		return err
	}
	p.verb = header
	if typedErr := p.headerValue(c); typedErr != nil {
		return c.readRewrittenFlag(header.Name, p.line, typedErr)
	}
	return nil
}

// readRewrittenFlag is the second attempt, after typedErr. Only whole lines can be rewritten, so the value "5 %"
// of "loss" becomes "loss 5 %", and then "loss 5%". If that fails too, the error further to the right wins.
func (c *Config) readRewrittenFlag(name, value string, typedErr *Error) *Error {
	prefix := name + " "
	rewritten, ambiguous := standard(prefix+value, aHeader)
	if ambiguous != nil || !rewritten.changed() {
		return cmp.Or(ambiguous, typedErr)
	}
	if _, err := rewritten.parser().header(c); err != nil {
		err.Column = rewritten.typedColumn(err.Column) - len(prefix) // within value, as that of typedErr
		return rightmostError(typedErr, err)
	}
	return nil
}

// Value returns the value of a header line, in the form that [Config.Set] reads. It returns ""
// for an unknown name, and for a line that can be omitted.
func (c *Config) Value(name string) string {
	if f, ok := settingFields[name]; ok {
		return f.print(c)
	}
	return ""
}

// ParseConfigLine reads a header line such as "latency 1ms..10ms" into c and
// returns its first word. On an error, an *[Error], c is as before.
func ParseConfigLine(c *Config, line string) (name string, err error) {
	return parseTolerantly(line, aHeader, func(p *parser) (string, *Error) { return p.header(c) })
}

// header reads a header line. The name is known even where its value is wrong.
func (p *parser) header(c *Config) (name string, err *Error) {
	t := p.next()
	p.start = t.off
	if t.kind == tokEnd {
		return "", p.fail(t, "a header line belongs here, like `servers 5`")
	}
	p.verb = lookup(headers, t.lower())
	if p.verb == nil {
		if p.noErrorText {
			return "", new(Error)
		}
		return "", p.fail(t, unknownHeader(t.lower(), p.line))
	}
	return p.verb.Name, p.headerValue(c)
}

// headerValue reads the value of the header line p.verb, up to the end of the line.
func (p *parser) headerValue(c *Config) *Error {
	next := *c // c changes only if the line is valid
	from := p.pos
	read := (*parser).given // "log", "term" or "committed"
	if setting, ok := settingFields[p.verb.Name]; ok {
		read = setting.read
	}
	if err := read(p, &next); err != nil {
		return err
	}
	if err := p.finish(); err != nil {
		return err
	}

	// Other settings may be invalid too, but that is no mistake of this line.
	for _, err := range next.checkSettings(nil) {
		if err.header == p.verb.Name {
			p.place(err, from)
			err.header = "" // the caller knows the name
			return err
		}
	}
	*c = next
	return nil
}
