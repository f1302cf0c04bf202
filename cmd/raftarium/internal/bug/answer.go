package bug

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/teach/bug"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

// answerOptions holds the flags for `raftarium bug answer`.
type answerOptions struct {
	property, rule string
	event          uint64
	json, solution bool
}

func newBugAnswer(p cli.Program, s cli.Streams) *cobra.Command {
	var o answerOptions
	cmd := &cobra.Command{
		Use:   "answer NAME",
		Short: "Check your answer for a bug",
		Long: fmt.Sprintf(`answer grades your answer and gives a hint for each part that is wrong. The points are
%d for the guarantee that breaks first, %d for the first wrong event, and %d for
the missing rule. A later event earns half of the event's points if it is also
wrong, or if it is a cause of the violation and comes after a wrong cause.
The last chance to avoid the violation earns all of them, unless it is the
violation's own event.

After a correct answer, or with --solution, it explains the bug and repeats the run
with the rule on. The exit status is 0 if you are right, 1 if not, and 2 for a usage
error.`,
			bug.PointsProperty, bug.PointsEvent, bug.PointsRule),
		Example: `  raftarium bug answer perch --property progress --event 123 --rule batching
  raftarium bug answer perch --event 120
  raftarium bug answer perch --solution`,
		Args: oneBugArg(p), ValidArgsFunction: completeBug(p),
		RunE: func(cmd *cobra.Command, args []string) error {
			b, err := opening.FindBug(p, args[0])
			if err != nil {
				return err
			}
			if o.event == 0 && cmd.Flags().Changed("event") {
				return cli.Misusef("--event: found 0, but events are numbered from 1: `%s bug show %s --events` shows their numbers", p.CommandName(), b.Name)
			}
			return runBugAnswer(p, b, o, s.Out)
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&o.property, "property", "", "the `property` that is violated first, as the checkers name it")
	f.Uint64Var(&o.event, "event", 0, "the `number` of the first wrong event")
	f.StringVar(&o.rule, "rule", "", "the `rule` that is missing; 'raftarium rules' lists them, with the effect of each")
	f.BoolVar(&o.solution, "solution", false, "explain the bug, even if your answer is wrong")
	f.BoolVar(&o.json, "json", false, "print one JSON object instead of text")
	var rules []string
	for _, r := range p.Code.Rules() {
		rules = append(rules, cobra.CompletionWithDesc(r.Name, r.Summary))
	}
	cli.CompleteFlag(cmd, "rule", cli.CompleteWord(rules))
	var properties []string
	for _, x := range check.Properties() {
		properties = append(properties, string(x))
	}
	cli.CompleteFlag(cmd, "property", cli.CompleteWord(properties))
	return cmd
}

// checkNames returns an error for each flag that names an unknown property or rule.
func checkNames(p cli.Program, a bug.Answer) error {
	var errs []error
	if err := bug.CheckProperty(a.Property); err != nil {
		errs = append(errs, fmt.Errorf("--property: %w", err))
	}
	if err := bug.CheckRule(a.Rule, p.Code.RuleNames()); err != nil {
		errs = append(errs, fmt.Errorf("--rule: %w\n`%s rules` lists the rules", err, p.CommandName()))
	}
	return errors.Join(errs...)
}

func runBugAnswer(p cli.Program, b *cluster.Bug, o answerOptions, w io.Writer) error {
	a := bug.Answer{Property: check.Property(o.property), Event: netsim.EventID(o.event), Rule: o.rule}
	a = a.Standard()
	if a == (bug.Answer{}) && !o.solution {
		return cli.Misusef("give at least one of --property, --event and --rule, or use --solution to see the answer")
	}
	if err := checkNames(p, a); err != nil {
		return cli.Misuse(err)
	}
	r, err := bug.Mark(p.Code, b, a, o.solution)
	if err != nil {
		return err
	}
	if o.json {
		err = cli.PrintJSON(w, r)
	} else {
		_, err = io.WriteString(w, answerText(p, r))
	}
	if err == nil && !r.Full() {
		err = cli.Status(cli.StatusFailed)
	}
	return err
}

func answerText(p cli.Program, r *bug.Report) string {
	var b strings.Builder
	for _, line := range r.Words() {
		if line.Indent > 0 {
			line.Text = wrap(line.Text, line.Indent)
		}
		fmt.Fprintln(&b, line.Text)
	}
	if !r.Event.Right && r.Solution == nil {
		fmt.Fprintf(&b, "`%s bug show %s --events` lists every event.\n", p.CommandName(), r.Bug)
	}
	return b.String()
}
