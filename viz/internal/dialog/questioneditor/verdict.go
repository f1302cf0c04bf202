package questioneditor

import (
	"errors"
	"strings"

	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// verdict is the answer to a question, as the commands give it. It's zero if the text has no question, or unread lines.
type verdict struct {
	heading    string
	tone       tone
	paragraphs []string // the reason, and then the premises

	contradicting []script.Cell   // the entries that make logs impossible
	history       *history.Answer // for a history

	canStart bool
	showMe   widget.Intent // nil if no run produces the logs
}

// tone selects the colour of a heading.
type tone uint8

const (
	neutral tone = iota
	yes
	no
	unanswered
)

func (t tone) color(th *ui.Theme) draw.Color {
	return [...]draw.Color{neutral: th.Text, yes: th.OK, no: th.Danger, unanswered: th.Warning}[t]
}

const noAnswer = "No answer yet."

// judge answers the question in r.
func judge(r *reading) *verdict {
	switch {
	case r.problem != "":
		return &verdict{heading: noAnswer, tone: unanswered, paragraphs: []string{names.Sentence(r.problem)}}
	case r.unread != nil:
		return new(verdict)
	case r.history != nil:
		return judgeHistory(r.history.Check())
	case r.logs != nil:
		return judgeLogs(r.logs, r.premises)
	}
	return new(verdict)
}

// shownValues is about how many possible results of an operation are listed.
const shownValues = 12

func judgeHistory(a *history.Answer) *verdict {
	v := &verdict{heading: a.Verdict(), tone: unanswered, paragraphs: a.Explanation(shownValues), history: a}
	if a.Refused {
		v.heading = noAnswer
		return v
	}
	if a.Linearizable == check.No {
		v.tone = no
	} else if a.Decided() {
		v.tone = yes
	}
	v.canStart = true
	return v
}

func judgeLogs(sc *script.Scenario, premises script.Premises) *verdict {
	v := &verdict{heading: noAnswer, tone: unanswered}
	origin, err := sc.Origin()
	v.paragraphs = []string{origin.Reason, strings.Join(cluster.PremisesOfTable(sc), " ")}
	switch {
	case err != nil:
		v.paragraphs = []string{sentenceOf(err)}
	case origin.Possible:
		v.heading = "Raft can produce these logs."
		v.tone = yes
		if len(origin.Run) > 0 {
			v.showMe = ShowOrigin{sc}
		}
	case origin.Impossible:
		v.heading = "Impossible."
		v.tone = no
		v.contradicting = origin.Cells
	default:
		v.heading = "Not decided."
	}
	v.paragraphs = append(v.paragraphs, sc.Remarks()...)

	v.canStart = premises.Check(script.AboutAll) == nil && (origin.Possible || exam.WithPossibleTerms(sc).Check(nil) == nil)
	return v
}

// sentenceOf returns an error as a sentence, without a position.
func sentenceOf(err error) string {
	if e, ok := errors.AsType[*script.Error](err); ok {
		return names.Sentence(e.Message())
	}
	return names.Sentence(err.Error())
}
