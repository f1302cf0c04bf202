package run

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/cmd/raftarium/internal/output"
	"raftarium/cmd/raftarium/internal/tasks"
	"raftarium/internal/teach/exam"
	"raftarium/netsim/cluster/script"
)

// runStatuses is the exit status table in `run --help`.
const runStatuses = `  0 passed, or violated as expected   4 not linearizable
  1 problem with the environment      5 no progress
  2 usage error                       6 linearizability unknown
  3 safety or exactly once violated   7 an "expect" line or a task failed`

// aboutValues is the table of --about values in `run --help`.
const aboutValues = `  With --explain:
    entry:4           what happened to the entry at index 4
    operation:c1:3    what happened to C1's operation 3
    term:5            the election of term 5
    event:120         the causes and effects of event 120
    violation:1       the causes of the first violation
  With --at, which sets the time:
    electable:s3      Can S3 win an election?
    safe:4:2          Can the entry at index 4, of term 2, still be lost?
    committable:4:2   Can that entry still be committed?
    electable         Which servers can win an election?
    safe              Which entries can still be lost?
    committable       Which entries can still be committed?
  For a file with an exam question's logs:
    possible          Can Raft produce these logs?
  Repeat --about to ask several questions.`

// runOptions holds the options for `raftarium run`.
type runOptions struct {
	scenario string
	// headerFlags is keyed by name. Each flag overrides the scenario's header line of that name.
	headerFlags map[string]*cli.HeaderFlag
	json        bool
	explain     bool
	solve       bool
	about       []string
	at, until   string
	trace       string
	history     string
	picture     output.PictureFlags
	// replay is the command that repeats the run, without flags that only change the output.
	replay  string
	program string                 // the program name to use in suggested commands
	given   func(flag string) bool // reports whether a flag was set on the command line
}

// override applies the header flags to c.
func (o *runOptions) override(c *script.Config) error {
	var errs []error
	for _, h := range script.Headers() {
		if !o.given(h.Name) {
			continue
		}
		if err := c.Set(h.Name, o.headerFlags[h.Name].Text); err != nil {
			errs = append(errs, fmt.Errorf("--%s: %w", h.Name, err))
		}
	}
	if len(errs) > 0 {
		return cli.Misuse(errors.Join(errs...))
	}
	return nil
}

func (o *runOptions) outputs() []output.File {
	return append([]output.File{{Flag: "--trace", Name: o.trace}, {Flag: "--history", Name: o.history}}, o.picture.Outputs()...)
}

// overridesHeader reports whether any header flag, such as --seed, was given.
func (o *runOptions) overridesHeader() bool {
	return slices.ContainsFunc(script.Headers(), func(h script.VerbInfo) bool { return o.given(h.Name) })
}

// Command returns the `run` command.
func Command(p cli.Program, s cli.Streams) *cobra.Command {
	o := runOptions{headerFlags: map[string]*cli.HeaderFlag{}}
	cmd := &cobra.Command{
		Use:   "run [SCENARIO]",
		Short: "Run one simulation and check it",
		Long: `run simulates a cluster in the terminal, and tells you whether Raft and the
service kept their guarantees. The same inputs always give the same run.

SCENARIO is a file, ` + cli.BuiltInKinds(&p) + `a link in quotes, or - for standard input.
Flags override its settings. With --faults or --loss, the faults stop for the last
fifth of the run (at least 2 s), so that the cluster can recover.`,
		Annotations: map[string]string{cli.AboutAnnotation: aboutValues},
		Example: `  raftarium run --loss 5% --faults crash,partition --seed 42` +
			p.Example("without", "raftarium run election-restriction --explain") + `
  raftarium run figure-8 --explain --about entry:2
  raftarium run figure-8 --at 1.6s --picture c.svg` +
			p.Example("without", "raftarium run figure-7 --at 350ms --about electable:s3") +
			p.Example("without", "raftarium run lesson-6 --sheet worksheet.html") +
			p.Example("without", "raftarium run puzzle-2 --solve"),
		Args:              cli.ScenarioArg,
		ValidArgsFunction: opening.CompleteScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.scenario, o.program = cli.First(args), p.CommandName()
			o.replay = replayCommand(p.CommandName(), cmd.Flags(), o)
			o.given = cmd.Flags().Changed
			if err := refuseMisplacedInput(o, cmd.Flags()); err != nil {
				return err
			}
			return run(cmd.Context(), p, o, s)
		},
	}
	cli.ListStatuses(cmd, runStatuses)
	f := cmd.Flags()
	f.SortFlags = false
	defaults := script.DefaultConfig()
	for _, h := range script.Headers() {
		if p.Supports(h.Name) {
			o.headerFlags[h.Name] = cli.AddHeaderFlag(f, h.Name, defaults.Value(h.Name))
		}
	}
	f.BoolVar(&o.explain, "explain", false, "describe the run in words, with the causes of each violation")
	f.BoolVar(&o.solve, "solve", false, "try all moves in a puzzle or a lesson's task, and print a shortest win")
	f.StringArrayVar(&o.about, "about", nil, "explain only this `subject`, like entry:4, or answer an exam question, like electable:s3")
	f.StringVar(&o.at, "at", "", "stop at this `time`, like 2.1s, and print the state")
	f.StringVar(&o.until, "until", "", "stop at the first `violation` (violation:2 is the second) and print the state")
	f.BoolVar(&o.json, "json", false, "print one JSON object instead of text")
	f.StringVar(&o.trace, "trace", "", "write all events to this `file`, as JSON lines")
	f.StringVar(&o.history, "history", "", "draw the client operations in this HTML `file`")
	o.picture.AddFlags(cmd, p.Pictures)

	cli.GroupFlags(cmd, "Cluster", "servers", "clients", "seed", "for", "workload", "keys")
	cli.GroupFlags(cmd, "Faults", "faults", "loss", "duplicate", "reorder", "latency", "bandwidth", "disk", "without", "bug")
	cli.GroupFlags(cmd, "Raft and the service", "heartbeat", "election", "reads", "snapshot", "sessions", "window", "uncommitted")
	cli.GroupFlags(cmd, "Inspect", "explain", "about", "at", "until", "solve")
	cli.GroupFlags(cmd, "Output", "json", "trace", "history", "picture", "view", "theme", "sheet")
	completeHeaderFlags(cmd, &p)
	return cmd
}

// replayCommand returns the command that repeats the run.
func replayCommand(name string, f *pflag.FlagSet, o runOptions) string {
	args := []string{name, "run"}
	if o.scenario != "" {
		args = append(args, cli.Quote(o.scenario))
	} else if seed := f.Lookup("seed"); !seed.Changed {
		args = append(args, "--seed", seed.Value.String())
	}
	f.VisitAll(func(flag *pflag.Flag) {
		if _, ok := o.headerFlags[flag.Name]; ok && flag.Changed {
			args = append(args, "--"+flag.Name, cli.Quote(flag.Value.String()))
		}
	})
	return strings.Join(args, " ")
}

// completeHeaderFlags registers shell completions for the values of --without, --faults, --reads and --workload.
func completeHeaderFlags(cmd *cobra.Command, p *cli.Program) {
	if p.Supports("without") {
		cli.CompleteFlag(cmd, "without", cli.CompleteList(p.Code.RuleNames()))
	}
	cli.CompleteFlag(cmd, "faults", cli.CompleteList(script.FaultNames))
	cli.CompleteFlag(cmd, "reads", cli.CompleteWord(script.ReadsNames))
	cli.CompleteFlag(cmd, "workload", cli.CompleteWord(script.WorkloadNames))
}

// asksQuestions reports whether --about was given and all its values are questions.
func (o *runOptions) asksQuestions() bool {
	return len(o.about) > 0 && !slices.ContainsFunc(o.about, func(value string) bool { return !exam.IsQuestion(value) })
}

// checkSolve rejects --solve if sc has no task.
func checkSolve(o runOptions, sc *script.Scenario) error {
	if o.solve && !tasks.HasTask(sc) {
		return cli.Misusef("--solve: the scenario has no turn-based task, which needs `move` and `goal` lines; try `%s run puzzle-1 --solve`", o.program)
	}
	return nil
}
