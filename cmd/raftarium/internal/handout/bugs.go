package handout

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"
	"text/template"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/bug"
	"raftarium/raft"
	"raftarium/tests/exercises/10-find-the-bug/judge"
)

// judgeFile contains the answers, in the folder of the exercise about seeded bugs.
const judgeFile = "judge/judge.go"

// bugs writes the material about the seeded bugs for students. The bugs cannot run in a handout,
// because it lacks the algorithm. For each bug, the students get the report, the scenario, and the
// trace up to the violation. They also get the list of possible answers, without the right ones.
func (w *writer) bugs(exercise string) {
	code := judge.Code()
	rules := code.Rules()
	slices.SortFunc(rules, func(a, b raft.Rule) int { return strings.Compare(a.Name, b.Name) })
	var text strings.Builder
	for _, r := range rules {
		fmt.Fprintf(&text, "%s (%s)\n    %s\n", r.Name, r.Section, r.Summary)
	}
	folder := path.Join("tests/exercises", exercise)
	w.write(path.Join(folder, "rules.txt"), []byte(text.String()))
	for i := range code.Bugs {
		w.bug(path.Join(folder, "bugs", code.Bugs[i].Name), code, &code.Bugs[i])
	}
	w.template(path.Join(folder, judgeFile), handedJudge, struct {
		Bugs  []cluster.Bug
		Rules []raft.Rule
	}{code.Bugs, rules})
	w.template(path.Join(folder, "exercise_test.go"), answersTest, exercise)
}

// bug writes the folder of one bug.
func (w *writer) bug(folder string, code cluster.Code, b *cluster.Bug) {
	solved, err := bug.Solve(code, b)
	if err != nil {
		w.err = append(w.err, err)
		return
	}
	sc, err := bug.Scenario(code, b)
	if err != nil {
		w.err = append(w.err, err)
		return
	}
	v := &solved.Violation
	var plain, lines bytes.Buffer
	trace := cli.NewTrace(&lines)
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, Observe: func(r *netsim.Record) {
		if r.ID > v.Event {
			return // a stall is detected only later
		}
		trace.Write(r)
		fmt.Fprintln(&plain, bug.Line(r))
	}})
	if err != nil {
		w.err = append(w.err, fmt.Errorf("the bug %s: %w", b.Name, err))
		return
	}
	s.AdvanceTo(netsim.Time(sc.Config.For))
	if err := trace.Flush(); err != nil {
		w.err = append(w.err, err)
		return
	}
	noticed := fmt.Sprintf("# %s\n\n%s\n\nThe checkers saw it in event %d, at %v, where the trace ends.\n", b.Name, b.Noticed, v.Event, v.At)
	if v.Against.Event != 0 && v.Against.Event != v.Event {
		noticed += fmt.Sprintf("That event contradicts event %d.\n", v.Against.Event)
	}
	w.write(path.Join(folder, "README.md"), []byte(noticed))
	w.write(path.Join(folder, "scenario.txt"), []byte(b.Scenario))
	w.write(path.Join(folder, "trace.txt"), plain.Bytes())
	w.write(path.Join(folder, "trace.jsonl"), lines.Bytes())
}

var handedJudge = template.Must(template.New("judge").Funcs(names).Parse(`// Package judge checks the form of answers. Your course has the right answers.
package judge

import (
	"{{module}}/netsim/cluster"
	"{{module}}/netsim/cluster/bug"
	"{{module}}/netsim/cluster/script"
	"{{module}}/raft"
)

// Judge implements exam.Judge.
type Judge struct{}

// Code returns no code, because the Raft with the bugs is not handed out.
func Code() cluster.Code { return cluster.Code{} }

// Bugs returns the names of the bugs, in order.
func (Judge) Bugs() []string {
	return []string{ {{- range .Bugs}}
		"{{.Name}}",{{end}}
	}
}

// rules contains all rules.
var rules = []raft.Rule{ {{- range .Rules}}
	{Name: "{{.Name}}"},{{end}}
}

// ChecksOnlyForm tells the exam that this judge gives no points.
func (Judge) ChecksOnlyForm() {}

// Mark reports a missing answer, or an error in its form.
func (Judge) Mark(name string, a bug.Answer) (points int, why string, sc *script.Scenario, at string, err error) {
	if a == (bug.Answer{}) {
		return 0, "nothing was answered", nil, "", nil
	}
	if err := a.Check(rules); err != nil {
		why = err.Error()
	}
	if onlyRule := (bug.Answer{Rule: a.Rule}); onlyRule.Check(rules) != nil {
		why += " (rules.txt lists the rules)"
	}
	return 0, why, nil, "", nil
}
`))

var answersTest = template.Must(template.New("answers").Funcs(names).Parse(`package main

import (
	"strings"
	"testing"

	"{{module}}/tests/exercises/{{.}}/judge"
)

// TestExercise checks the form of your answers. Your course grades them.
func TestExercise(t *testing.T) {
	for name, a := range given() {
		_, why, _, _, err := judge.Judge{}.Mark(name, a)
		if err != nil || strings.Contains(why, "found ") {
			t.Errorf("%s: %s%v", name, why, err)
		}
	}
}
`))
