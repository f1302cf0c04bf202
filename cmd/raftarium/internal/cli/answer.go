package cli

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/web/link"
)

// answerJSON is the answer to the question of --about.
type answerJSON struct {
	Question string     `json:"question"`
	Decision string     `json:"decision"`
	Reason   string     `json:"reason"`
	Votes    []voteJSON `json:"votes,omitempty"`
	Scenario string     `json:"scenario,omitempty"`
	// WhileDown is the decision if the servers in Down stay down.
	WhileDown string   `json:"while_down,omitempty"`
	Down      []int    `json:"down,omitempty"`
	Warnings  []string `json:"warnings,omitempty"`
	Note      string   `json:"note,omitempty"`

	brief string // the question and the decision, for people
	text  string // the same with the remarks and the example
}

type voteJSON struct {
	Server  int    `json:"server"`
	Granted bool   `json:"granted"`
	Reason  string `json:"reason"`
}

// examiner answers exam questions about a scenario.
type examiner struct {
	code     cluster.Code
	scenario *script.Scenario
	program  string   // the name of this program in commands
	warnings []string // the scenario's, which are costly to find; possible doesn't need them
}

// answerAll answers the questions in their order. v is the view of s.
func (e *examiner) answerAll(ctx context.Context, asked []question, s *cluster.Session, v *cluster.View) ([]answerJSON, error) {
	var questions []question
	for _, q := range asked {
		questions = append(questions, q.expand(v)...)
	}
	if len(questions) > maxQuestions {
		return nil, misusef("--about: these are %d questions, but the limit is %d: name the entries, like safe:4:2", len(questions), maxQuestions)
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

// answer answers a question about one server, about one entry, or about the given logs.
func (e *examiner) answer(s *cluster.Session, q question) (*answerJSON, error) {
	var a cluster.Answer
	var err error
	switch q.kind {
	case aboutPossible:
		return e.possible()
	case aboutCommittable:
		a, err = s.Committable(raft.Index(q.fact.N), q.fact.Term)
	default:
		a, err = s.Answer(q.fact)
	}
	if err != nil {
		return nil, misusef("--about: %w", err)
	}
	return e.reply(&a, e.warnings, s.Now().Duration())
}

var errNoGivenLogs = misusef("--about possible needs a file with given logs, in lines like `log s1 1 1 2`")

// possible answers whether Raft can produce the given logs.
func (e *examiner) possible() (*answerJSON, error) {
	if e.scenario.Config.Given.IsZero() {
		return nil, errNoGivenLogs
	}
	a, err := cluster.Possible(e.code, e.scenario)
	if err != nil {
		return nil, misuse{flagged(err)}
	}
	return e.reply(&a, e.scenario.Remarks(), 0)
}

// reply formats an answer, with the warnings and the note on its given logs. Its demonstration
// opens at a time.
func (e *examiner) reply(a *cluster.Answer, warnings []string, at time.Duration) (*answerJSON, error) {
	out := &answerJSON{
		Question: a.Question, Decision: string(a.Decision), Reason: a.Reason, WhileDown: string(a.WhileDown),
		Warnings: warnings, Note: e.scenario.AddedServers(),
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
		out.text += fmt.Sprintf("%s  %s\n", clock(stop.At), stop.Text)
	}
	var file strings.Builder
	_, err := a.Demo.Scenario.WriteTo(&file)
	out.Scenario = file.String()
	start := link.Start{Scenario: out.Scenario, At: at}
	if address := start.Encode(); len(address) <= longestDemoLink {
		out.text += fmt.Sprintf("\nshow me: %s \"#%s\"\n", e.program, address)
	} else {
		out.text += "\nwith --json, answer.scenario is a file that shows this\n"
	}
	return out, err
}

// answerKey formats several answers for people. It omits their examples, whose links would fill the
// screen, and prints each warning only once.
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
		remarks = append(remarks, "To see the example for a yes, ask that question alone, like --about electable:s3 or --about safe:4:2.\n")
	}
	if len(remarks) > 0 {
		parts = append(parts, strings.Join(remarks, ""))
	}
	return strings.Join(parts, "\n")
}

// remarks returns a line for each warning and for the note.
func (a *answerJSON) remarks() (lines []string) {
	for _, warning := range a.Warnings {
		lines = append(lines, "warning: "+warning+"\n")
	}
	if a.Note != "" {
		lines = append(lines, "note: "+a.Note+"\n")
	}
	return lines
}

// answerPossible answers --about possible. It needs no run, so it also takes logs that run refuses.
func answerPossible(ctx context.Context, p Program, o runOptions, s Streams) error {
	if _, err := parseQuestions(o); err != nil {
		return err
	}
	sc, err := openScenario(ctx, o.scenario, p, s, o.override)
	if err != nil {
		return err
	}
	if sc == nil {
		return errNoGivenLogs
	}
	if err := o.override(&sc.Config); err != nil {
		return err
	}
	e := examiner{code: p.Code, scenario: sc, program: o.program}
	out, err := e.possible()
	if err != nil {
		return err
	}
	if o.json {
		return printJSON(s.Out, outcomes{Answer: out})
	}
	_, err = io.WriteString(s.Out, out.text)
	return err
}

// longestDemoLink keeps the command for a demonstration within the limits of all shells, in bytes.
const longestDemoLink = 4000

func decisionText(a *cluster.Answer) string {
	text := a.String() + "\n"
	for _, v := range a.Votes {
		text += "  " + v.String() + "\n"
	}
	return text
}
