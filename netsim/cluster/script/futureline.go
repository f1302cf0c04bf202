package script

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/netsim"
)

// futureLine is the line that begins a future. Each but the first has the part "from".
//
//	future N ["NAME"] [from N at TIME] [until TIME [event N]] [current]
type futureLine struct {
	Future                // without steps
	from      netsim.Time // it inherits the parent's steps before this time
	isCurrent bool
}

// futureLine reads the words after "future". earlier is the number of futures so far, and currentAt is the
// number of an earlier line with the word "current", or 0.
func (p *parser) futureLine(earlier, currentAt int) (line futureLine, err *Error) {
	if t := p.next(); t.lower() != strconv.Itoa(earlier+1) {
		return line, p.fail(t, fmt.Sprintf("futures are numbered in order: this is `future %d`", earlier+1))
	}
	if t, ok := p.optional(tokQuoted, ""); ok {
		line.Name = strings.ReplaceAll(t.text, "\u00a0", " ")
		if CheckName(line.Name) != nil {
			return line, p.fail(t, nameRule)
		}
	}

	if earlier > 0 {
		if line.Parent, line.from, err = p.origin(earlier); err != nil {
			return line, err
		}
	}
	if err := p.until(&line.Future); err != nil {
		return line, err
	}

	if t, ok := p.optional(tokWord, "current"); ok {
		if currentAt != 0 {
			return line, p.fail(t, fmt.Sprintf("the future in line %d is the current one already", currentAt))
		}
		line.isCurrent = true
	}
	if t := p.next(); t.kind != tokEnd || p.err != nil {
		return line, p.fail(t, "the line of a future is like `future 1 until 4s` or "+futureExample)
	}
	return line, nil
}

// origin reads "from N at TIME", and returns the index of the parent. futures is the number of futures so
// far.
func (p *parser) origin(futures int) (parent int, from netsim.Time, err *Error) {
	if t := p.next(); t.lower() != "from" {
		return 0, 0, p.fail(t, "`from` and the number of the parent belong here, like "+futureExample)
	}
	t := p.next()
	parent, bad := strconv.Atoi(t.lower())
	if bad != nil || parent < 1 || parent > futures {
		return 0, 0, p.fail(t, fmt.Sprintf("a future branches from an earlier one, like `from %d`", futures))
	}
	if t := p.next(); t.lower() != "at" {
		return 0, 0, p.fail(t, "`at` and the time of the branching belong here, like "+futureExample)
	}
	d, err := p.duration(p.next())
	return parent - 1, netsim.Time(d), err
}

// until reads the end of a future, if the line has one.
func (p *parser) until(f *Future) *Error {
	if _, ok := p.optional(tokWord, "until"); !ok {
		return nil
	}
	d, err := p.duration(p.next())
	f.Until = netsim.Time(d)
	if _, ok := p.optional(tokWord, "event"); ok && err == nil {
		f.Events, err = p.eventID()
	}
	return err
}
