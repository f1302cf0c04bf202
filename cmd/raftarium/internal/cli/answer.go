package cli

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/web/link"
)

// answerJSON is the answer to the question of --about.
type answerJSON struct {
	Question string     `json:"question"`
	Decision string     `json:"decision"`
	Reason   string     `json:"reason"`
	Votes    []voteJSON `json:"votes,omitempty"`
	Scenario string     `json:"scenario,omitempty"`

	text string // for people
}

type voteJSON struct {
	Server  int    `json:"server"`
	Granted bool   `json:"granted"`
	Reason  string `json:"reason"`
}

// asks reports whether --about has a question instead of the subject of a story.
func (o *runOptions) asks() bool {
	about := strings.ToLower(o.about)
	return strings.Contains(about, string(script.FactElectable)) || strings.HasPrefix(about, string(script.FactSafe))
}

// question reads "electable:s3", "safe:4:2" or "safe:4", or the fact as a scenario has it.
func (o *runOptions) question() (script.Fact, error) {
	parts := strings.Fields(strings.ToLower(strings.ReplaceAll(o.about, ":", " ")))
	anyTerm := len(parts) == 2 && parts[0] == string(script.FactSafe)
	if anyTerm {
		parts = append(parts, "1")
	} else if len(parts) == 2 && parts[0] == string(script.FactElectable) {
		parts[0], parts[1] = parts[1], parts[0]
	}
	a, err := script.ParseAction("expect " + strings.Join(parts, " "))
	e, _ := a.(script.Expect)
	if err != nil || e.Fact.Not || e.Fact.Kind != script.FactSafe && e.Fact.Kind != script.FactElectable {
		return e.Fact, misusef("--about: found %q, but a question is like electable:s3, or safe:4:2 for index 4 and term 2", o.about)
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
	a, err := s.Answer(f)
	if err != nil {
		return nil, misusef("--about: %w", err)
	}
	out := &answerJSON{Question: a.Question, Decision: string(a.Decision), Reason: a.Reason, text: "\n" + a.Question + "\n" + decisionText(&a)}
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
	_, err = a.Demo.Scenario.WriteTo(&file)
	out.Scenario = file.String()
	start := link.Start{Scenario: out.Scenario, At: s.Now().Duration()}
	if address := start.Encode(); len(address) <= longestDemoLink {
		out.text += fmt.Sprintf("\nshow me: %s \"#%s\"\n", r.o.program, address)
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
