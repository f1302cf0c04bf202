package run

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/teach/exam"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// explanationLine is one step of an explanation in the JSON report.
type explanationLine struct {
	AtSeconds float64 `json:"at_seconds"`
	Event     uint64  `json:"event"`
	Text      string  `json:"text"`
	Detail    string  `json:"detail,omitempty"`
	Times     int     `json:"times,omitempty"` // repeat count, if more than 1

	at netsim.Time
}

// aboutFlag is the value of --about: either a subject to explain, or exam questions.
type aboutFlag struct {
	subject   story.Subject
	questions []exam.Question
}

// parseAbout parses --about. It returns the zero value if the flag is absent.
func parseAbout(o runOptions) (aboutFlag, error) {
	if len(o.about) == 0 {
		return aboutFlag{}, nil
	}
	if o.asksQuestions() {
		questions, err := parseQuestions(o)
		return aboutFlag{questions: questions}, err
	}
	if len(o.about) > 1 {
		explained := o.about[slices.IndexFunc(o.about, func(value string) bool { return !exam.IsQuestion(value) })]
		return aboutFlag{}, cli.Misusef("--about %s cannot be combined with another --about: repeat it only for questions, like --about electable:s3 --about safe:4:2", cli.Quote(explained))
	}
	if !o.explain {
		return aboutFlag{}, cli.Misusef("--about needs --explain, unless its value is an exam question such as electable:s3 or safe:4:2")
	}
	subject, err := story.ParseSubject(o.about[0])
	if err != nil {
		return aboutFlag{}, cli.Misuse(fmt.Errorf("--about: %w", err))
	}
	return aboutFlag{subject: subject}, nil
}

// explainSubject replays sc as far as lastEvent, and returns the explanation of the given subject.
func explainSubject(ctx context.Context, code cluster.Code, sc *script.Scenario, about story.Subject, lastEvent netsim.EventID) ([]explanationLine, error) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: 64, NoHistory: about.Violation == 0, Memory: -1})
	if err != nil {
		return nil, err
	}
	t := story.New(s, about, lastEvent)
	for !t.Work(cli.ChunkEvents) {
		if context.Cause(ctx) != nil {
			return nil, fmt.Errorf("interrupted during the explanation of %s, at event %d of %d", about, t.At(), lastEvent)
		}
	}
	lines := make([]explanationLine, 0, len(t.Lines()))
	for _, l := range t.Lines() {
		line := explanationLine{AtSeconds: l.At.Duration().Seconds(), Event: uint64(l.Event), Text: l.Text, Detail: l.Detail, at: l.At}
		if l.Times > 1 {
			line.Times = l.Times
		}
		lines = append(lines, line)
	}
	return lines, nil
}

// printExplanation writes the --about explanation as text.
func printExplanation(w io.Writer, about string, lines []explanationLine) error {
	if lines == nil { // not requested, or interrupted
		return nil
	}
	var b strings.Builder
	if len(lines) == 0 {
		fmt.Fprintf(&b, "nothing happened to %s in this run\n", about)
	}
	for _, l := range lines {
		text := l.Text
		if l.Times > 1 {
			text = fmt.Sprintf("%s (%d times)", text, l.Times)
		}
		fmt.Fprintf(&b, "%s  %s (event %d)\n", findings.FormatTime(l.at), text, l.Event)
		if l.Detail != "" {
			fmt.Fprintf(&b, "%s  %s\n", strings.Repeat(" ", len(findings.FormatTime(l.at))), l.Detail)
		}
	}
	b.WriteByte('\n')
	_, err := io.WriteString(w, failure.Sanitize(b.String()))
	return err
}
