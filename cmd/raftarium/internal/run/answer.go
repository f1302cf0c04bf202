package run

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/format/link"
	"raftarium/internal/teach/exam"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// answerJSON is the answer to an exam question.
type answerJSON struct {
	Question string     `json:"question"`
	Decision string     `json:"decision"`
	Reason   string     `json:"reason"`
	Votes    []voteJSON `json:"votes,omitempty"`
	Scenario string     `json:"scenario,omitempty"`
	Premises string     `json:"premises"`
	// WhileDown is the decision if the servers in Down stay down, and a partition lasts.
	WhileDown   string   `json:"while_down,omitempty"`
	Down        []int    `json:"down,omitempty"`
	Partitioned bool     `json:"partitioned,omitempty"`
	Warnings    []string `json:"warnings,omitempty"`

	brief string // the question and the decision, as text
	text  string // brief, followed by the remarks and the example run
}

type voteJSON struct {
	Server  int    `json:"server"`
	Granted bool   `json:"granted"`
	Reason  string `json:"reason"`
}

// examiner answers exam questions about a scenario.
type examiner struct {
	code     cluster.Code
	scenario *script.Scenario // as it was written, without any terms that the run had to choose
	program  string           // the program name to use in suggested commands
	warnings []string         // the scenario's warnings, which are expensive to compute; unused by possible
	// asksTable means that the questions are about the table in scenario, and not about its run.
	asksTable bool
}

// startable returns the version of sc to play. For a question, it has later current terms if a run refuses the default
// ones.
func startable(sc *script.Scenario, o runOptions) *script.Scenario {
	if o.asksQuestions() && sc.Config.Check(nil) != nil {
		return exam.WithPossibleTerms(sc)
	}
	return sc
}

// newExaminer prepares the answers about played, a result of startable.
func newExaminer(code cluster.Code, played *script.Scenario, o runOptions, until breakpoint) examiner {
	written := cmp.Or(played.AsWritten, played)
	e := examiner{code: code, scenario: written, program: o.program}
	e.asksTable = o.asksQuestions() && until == breakpoint{kind: breakAtTime} && exam.IsTable(written)
	if e.asksTable {
		e.warnings = exam.WithPossibleTerms(written).LogWarnings()
	} else {
		e.warnings = played.Warnings()
	}
	return e
}

// session returns the session in which to ask the questions. played is the command's own run.
func (e *examiner) session(played *cluster.Session) (*cluster.Session, error) {
	if !e.asksTable {
		played.AnswerFor(e.scenario)
		return played, nil
	}
	s, err := exam.OpenTable(e.code, e.scenario)
	if err != nil {
		return nil, cli.Misuse(err)
	}
	s.RunTo(0) // the crashes and the partition
	return s, nil
}

// answerAll answers the questions in order. v must be a view of s.
func (e *examiner) answerAll(ctx context.Context, asked []exam.Question, s *cluster.Session, v *cluster.View) ([]answerJSON, error) {
	var questions []exam.Question
	for _, q := range asked {
		questions = append(questions, q.Expand(v)...)
	}
	if len(questions) > maxQuestions {
		return nil, cli.Misusef("--about asks %d questions in total, but the limit is %d: ask about single entries, like safe:4:2", len(questions), maxQuestions)
	}
	if len(questions) == 0 {
		return nil, nil
	}

	s, err := e.session(s)
	if err != nil {
		return nil, err
	}
	var answers []answerJSON
	for _, q := range questions {
		if context.Cause(ctx) != nil {
			return nil, fmt.Errorf("interrupted after %d of %d answers", len(answers), len(questions))
		}
		answer, err := e.answer(s, q)
		if err != nil {
			return nil, err
		}
		answers = append(answers, *answer)
	}
	return answers, nil
}

// answer answers a single question, which must already be expanded.
func (e *examiner) answer(s *cluster.Session, q exam.Question) (*answerJSON, error) {
	if q.Kind == exam.AboutPossible {
		return e.possible()
	}
	a, err := q.Ask(s)
	if err != nil {
		return nil, cli.Misusef("--about: %w", err)
	}
	return e.formatAnswer(&a, e.warnings, s.Now().Duration())
}

var errNoGivenLogs = cli.Misusef("--about possible needs a file that lists the logs, in lines like `log s1 1 1 2`")

// possible answers whether Raft can produce the given logs.
func (e *examiner) possible() (*answerJSON, error) {
	if e.scenario.Config.Given.IsZero() {
		return nil, errNoGivenLogs
	}
	a, err := cluster.Possible(e.code, e.scenario)
	if err != nil {
		return nil, cli.Misuse(cli.WithFlagNames(err))
	}
	return e.formatAnswer(&a, e.scenario.Remarks(), 0)
}

// formatAnswer builds the text and JSON forms of a. If there is an example run, its link opens at the given time.
func (e *examiner) formatAnswer(a *cluster.Answer, warnings []string, at time.Duration) (*answerJSON, error) {
	out := &answerJSON{
		Question: a.Question, Decision: string(a.Decision), Reason: a.Reason, WhileDown: string(a.WhileDown),
		Partitioned: a.Partitioned, Premises: strings.Join(a.Premises, " "), Warnings: warnings,
		brief: a.Question + "\n" + decisionText(a),
	}
	out.text = out.brief + strings.Join(out.remarks(), "")
	for _, id := range a.Down {
		out.Down = append(out.Down, int(id))
	}
	for _, v := range a.Votes {
		out.Votes = append(out.Votes, voteJSON{int(v.Server), v.Granted, v.Reason})
	}
	if a.Demo == nil {
		return out, nil
	}
	out.text += "\n"
	for _, stop := range a.Demo.Stops {
		out.text += fmt.Sprintf("%s  %s\n", findings.FormatTime(stop.At), stop.Text)
	}
	var file strings.Builder
	_, err := a.Demo.Scenario.WriteTo(&file)
	out.Scenario = file.String()
	start := link.Start{Scenario: out.Scenario, At: at}
	if address := start.Encode(); len(address) <= maxDemoLink {
		out.text += fmt.Sprintf("\nshow me: %s \"#%s\"\n", e.program, address)
	} else {
		out.text += "\nto see an example, add --json, and save the field \"answer.scenario\" as a file\n"
	}
	return out, err
}

// answerKey formats several answers as text. It omits the example runs, whose links would fill the screen, and prints
// each remark only once.
func answerKey(answers []answerJSON) string {
	if len(answers) == 0 {
		return "No log has an entry to ask about.\n"
	}
	var parts, remarks []string
	for _, a := range answers {
		parts = append(parts, a.brief)
		for _, remark := range a.remarks() {
			if !slices.Contains(remarks, remark) {
				remarks = append(remarks, remark)
			}
		}
	}
	if slices.ContainsFunc(answers, func(a answerJSON) bool { return a.Scenario != "" }) {
		remarks = append(remarks, "To see an example for an answer that is \"yes\", ask that question alone, like --about electable:s3 or --about safe:4:2.\n")
	}
	if len(remarks) > 0 {
		parts = append(parts, strings.Join(remarks, ""))
	}
	return strings.Join(parts, "\n")
}

// remarks returns a line for the premises, and one for each warning.
func (a *answerJSON) remarks() []string {
	lines := []string{"Premises: " + a.Premises + "\n"}
	for _, warning := range a.Warnings {
		lines = append(lines, "warning: "+warning+"\n")
	}
	return lines
}

// markClusterSize lets --servers stand in for the `servers` line that a question about `log` lines needs.
func markClusterSize(sc *script.Scenario, o runOptions) {
	if o.asksQuestions() && o.given("servers") && sc.Set != nil {
		sc.Set["servers"] = true
	}
}

// answerPossible handles --about possible. It doesn't run the scenario, so it also accepts logs that a run would
// reject.
func answerPossible(ctx context.Context, p cli.Program, o runOptions, s cli.Streams) error {
	if _, err := parseQuestions(o); err != nil {
		return err
	}
	sc, err := opening.OpenScenario(ctx, o.scenario, p, s, o.override)
	if err != nil {
		return err
	}
	if sc == nil {
		return errNoGivenLogs
	}
	if err := o.override(&sc.Config); err != nil {
		return err
	}
	markClusterSize(sc, o)
	e := examiner{code: p.Code, scenario: sc, program: o.program}
	out, err := e.possible()
	if err != nil {
		return err
	}
	if o.json {
		return cli.PrintJSON(s.Out, outcomes{Answer: out})
	}
	_, err = io.WriteString(s.Out, out.text)
	return err
}

// maxDemoLink limits the length of an example's link, in bytes, so that any shell accepts the command.
const maxDemoLink = 4000

func decisionText(a *cluster.Answer) string {
	text := a.String() + "\n"
	for _, v := range a.Votes {
		text += "  " + v.String() + "\n"
	}
	return text
}

// maxQuestions limits the questions per command, because each "yes" requires searching for an example.
const maxQuestions = 500

// asksSeveral reports whether the output is a list of answers. A bare "safe" gets a list even if there's only one
// entry, so that the output format depends only on the command line.
func asksSeveral(questions []exam.Question) bool {
	return len(questions) > 1 || (len(questions) == 1 && questions[0].All)
}

// parseQuestions parses the --about questions and checks that they're compatible with --at and --until.
func parseQuestions(o runOptions) (questions []exam.Question, err error) {
	until, err := parseBreakpoint(o)
	if err != nil {
		return nil, err
	}
	afterStart := until.at != 0 || until.kind == breakAtViolation
	for _, value := range o.about {
		q, err := exam.ParseQuestion(value)
		switch {
		case err != nil:
			return nil, cli.Misusef("--about: %w", err)
		case q.Kind == exam.AboutPossible && afterStart:
			return nil, cli.Misusef("--about possible asks about the logs at the start of the run: leave out --at and --until, or write --at 0s")
		case q.Kind != exam.AboutPossible && until.kind == noBreakpoint:
			return nil, cli.Misusef("--about %s asks about a single moment: add a time, like --at 0s or --at 2.1s", cli.Quote(value))
		}
		questions = append(questions, q)
	}
	if len(o.about) > 1 && until.kind == noBreakpoint {
		return nil, cli.Misusef("--about possible is given twice: ask it once")
	}
	return questions, nil
}
