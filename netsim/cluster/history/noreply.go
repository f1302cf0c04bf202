package history

import (
	"regexp"
	"strings"
)

// In a diagram, an operation without a reply ends in "...". People also mark it with a cross, as in
// "|--Wx1--X", or with a remark such as "(timed out)". This file recognises these marks. They matter
// because such an operation may take effect at any later time, or never.

const noReplyPhrases = `(?:the |client |request |it )*` +
	`(?:time[sd]?[ -]?out|no (?:reply|response|answer|ack)|(?:reply |response )?lost|crash(?:ed|es)?|pending|unanswered|never return(?:ed|s)|did not return)`

var (
	// noReplyRemark is like "(timed out)". The whole remark must match: "(retry after a timeout)" has a reply.
	noReplyRemark = regexp.MustCompile(`(?i)\(\s*` + noReplyPhrases + `[.!]?\s*\)`)
	// noReplyEnd is a cross or a question mark in the place of the second bar, as in "|--Wx1--X".
	noReplyEnd = regexp.MustCompile(`(?:--|[–—─])([Xx✗×?])\s*$`)
)

// drawing is the text of one operation in a diagram.
type drawing struct {
	inside  string // between its bars
	outside string // between this operation and the next
}

// withoutNoReplyMark removes a mark that says that the operation has no reply. mark is "" if there is none.
func (d drawing) withoutNoReplyMark() (rest drawing, mark string) {
	if at := noReplyEnd.FindStringSubmatchIndex(d.inside); at != nil {
		mark = d.inside[at[2]:at[3]]
		d.inside = d.inside[:at[2]]
	}
	for _, text := range []*string{&d.inside, &d.outside} {
		if remark := noReplyRemark.FindString(*text); remark != "" {
			mark = remark
			*text = strings.Replace(*text, remark, " ", 1)
		}
	}
	return d, mark
}

// addDrawnOperation reads an operation of a diagram, and returns the unread text after it. A mark such as
// "(timed out)" removes the end of the operation, unless the operation shows a result.
func (r *reader) addDrawnOperation(o Op, d drawing) (outside string, err error) {
	unmarked, mark := d.withoutNoReplyMark()
	if mark == "" {
		return d.outside, r.addBetweenBars(o, d.inside)
	}
	pending := o
	pending.End = Never
	err = r.addBetweenBars(pending, unmarked.inside)
	if err == nil {
		r.noteReading("%s in line %d is read as no reply, so %s takes effect at any time after its start, or never.",
			quoteStart(mark), o.Line, r.Ops[len(r.Ops)-1].invocation())
		return unmarked.outside, nil
	}
	if r.addBetweenBars(o, d.inside) == nil {
		return d.outside, nil
	}
	return "", err
}
