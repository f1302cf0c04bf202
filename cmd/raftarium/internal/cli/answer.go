package cli

import (
	"context"
	"fmt"
	"io"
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

	text string // for people
}

type voteJSON struct {
	Server  int    `json:"server"`
	Granted bool   `json:"granted"`
	Reason  string `json:"reason"`
}

// The questions that are no facts.
const (
	aboutPossible    = "possible"
	aboutCommittable = "committable"
)

// asks reports whether --about has a question instead of the subject of a story.
func (o *runOptions) asks() bool {
	about := strings.ToLower(o.about)
	return strings.Contains(about, string(script.FactElectable)) || strings.HasPrefix(about, string(script.FactSafe)) || strings.HasPrefix(about, aboutCommittable)
}

// question reads "electable:s3", "safe:4:2" or "safe:4", or the fact as a scenario has it. For
// "committable:4:2", it returns the fact of the same entry.
func (o *runOptions) question() (script.Fact, error) {
	parts := strings.Fields(strings.ToLower(strings.ReplaceAll(o.about, ":", " ")))
	if parts[0] == aboutCommittable {
		parts[0] = string(script.FactSafe)
	}
	anyTerm := len(parts) == 2 && parts[0] == string(script.FactSafe)
	if anyTerm {
		parts = append(parts, "1")
	} else if len(parts) == 2 && parts[0] == string(script.FactElectable) {
		parts[0], parts[1] = parts[1], parts[0]
	}
	a, err := script.ParseAction("expect " + strings.Join(parts, " "))
	e, _ := a.(script.Expect)
	if err != nil || e.Fact.Not || e.Fact.Kind != script.FactSafe && e.Fact.Kind != script.FactElectable {
		return e.Fact, misusef("--about: found %q, but a question is like electable:s3, possible, or safe:4:2 and committable:4:2 for index 4 and term 2", o.about)
	}
	if anyTerm {
		e.Fact.Term = 0
	}
	if o.at == "" && o.until == "" {
		return e.Fact, misusef("--about %s asks about one instant: add it, like --at 0s or --at 2.1s", Quote(o.about))
	}
	return e.Fact, nil
}

// answer answers the question of --about. It returns nil if there is none.
func (r *runner) answer(s *cluster.Session) (*answerJSON, error) {
	if !r.o.asks() || r.interrupted {
		return nil, nil
	}
	f, _ := r.o.question() // checked before the run
	ask := s.Answer
	if strings.HasPrefix(strings.ToLower(r.o.about), aboutCommittable) {
		ask = func(f script.Fact) (cluster.Answer, error) { return s.Committable(raft.Index(f.N), f.Term) }
	}
	a, err := ask(f)
	if err != nil {
		return nil, misusef("--about: %w", err)
	}
	return r.o.reply(&a, r.warnings, r.sc.AddedServers(), s.Now().Duration())
}

// answerPossible answers --about possible. It needs no run, so it also takes logs that run refuses.
func answerPossible(ctx context.Context, p Program, o runOptions, changed func(string) bool, s Streams) error {
	if until, err := parseStop(runOptions{at: o.at, until: o.until}); err != nil {
		return err
	} else if until.at != 0 || until.violation != 0 {
		return misusef("--about possible asks about the given logs at the start: leave out --at and --until")
	}
	flags := func(c *script.Config) error { return o.override(c, changed) }
	sc, err := openScenario(ctx, o.scenario, p, s, flags)
	if err != nil {
		return err
	}
	if sc == nil || sc.Config.Given.IsZero() {
		return misusef("--about possible needs a file with given logs, in lines like `log s1 1 1 2`")
	}
	if err := flags(&sc.Config); err != nil {
		return err
	}
	a, err := cluster.Possible(p.Code, sc)
	if err != nil {
		return misuse{flagged(err)}
	}
	out, err := o.reply(&a, sc.Remarks(), sc.AddedServers(), 0)
	if err != nil {
		return err
	}
	if o.json {
		return printJSON(s.Out, outcomes{Answer: out})
	}
	_, err = io.WriteString(s.Out, strings.TrimPrefix(out.text, "\n"))
	return err
}

// reply formats an answer, with the warnings and the note on its given logs. Its demonstration
// opens at a time.
func (o *runOptions) reply(a *cluster.Answer, warnings []string, note string, at time.Duration) (*answerJSON, error) {
	out := &answerJSON{
		Question: a.Question, Decision: string(a.Decision), Reason: a.Reason, WhileDown: string(a.WhileDown), Warnings: warnings, Note: note,
		text: "\n" + a.Question + "\n" + decisionText(a),
	}
	for _, id := range a.Down {
		out.Down = append(out.Down, int(id))
	}
	for _, warning := range warnings {
		out.text += "warning: " + warning + "\n"
	}
	if note != "" {
		out.text += "note: " + note + "\n"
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
		out.text += fmt.Sprintf("\nshow me: %s \"#%s\"\n", o.program, address)
	} else {
		out.text += "\nwith --json, answer.scenario is a file that shows this\n"
	}
	return out, err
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
