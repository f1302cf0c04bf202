package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/internal/words"
	"raftarium/kv"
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
	headerFlags map[string]*headerFlag
	json        bool
	explain     bool
	solve       bool
	about       []string
	at, until   string
	trace       string
	history     string
	picture     pictureOptions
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
		if err := c.Set(h.Name, o.headerFlags[h.Name].text); err != nil {
			errs = append(errs, fmt.Errorf("--%s: %w", h.Name, err))
		}
	}
	if len(errs) > 0 {
		return usageError{errors.Join(errs...)}
	}
	return nil
}

func (o *runOptions) outputs() []outputFlag {
	return append([]outputFlag{{"--trace", o.trace}, {"--history", o.history}}, o.picture.outputs()...)
}

// overridesHeader reports whether any header flag, such as --seed, was given.
func (o *runOptions) overridesHeader() bool {
	return slices.ContainsFunc(script.Headers(), func(h script.VerbInfo) bool { return o.given(h.Name) })
}

func newRun(p Program, s Streams) *cobra.Command {
	o := runOptions{headerFlags: map[string]*headerFlag{}}
	cmd := &cobra.Command{
		Use:   "run [SCENARIO]",
		Short: "Run one simulation and check it",
		Long: `run simulates a cluster in the terminal, and tells you whether Raft and the
service kept their guarantees. The same inputs always give the same run.

SCENARIO is a file, ` + builtInKinds(&p) + `a link in quotes, or - for standard input.
Flags override its settings. With --faults or --loss, the faults stop for the last
fifth of the run (at least 2 s), so that the cluster can recover.`,
		Annotations: map[string]string{aboutAnnotation: aboutValues, statusesAnnotation: runStatuses},
		Example: `  raftarium run --loss 5% --faults crash,partition --seed 42` +
			p.example("without", "raftarium run election-restriction --explain") + `
  raftarium run figure-8 --explain --about entry:2
  raftarium run figure-8 --at 1.6s --picture c.svg` +
			p.example("without", "raftarium run figure-7 --at 350ms --about electable:s3") +
			p.example("without", "raftarium run lesson-6 --sheet worksheet.html") +
			p.example("without", "raftarium run puzzle-2 --solve"),
		Args:              scenarioArg,
		ValidArgsFunction: completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.scenario, o.program = first(args), p.name()
			o.replay = replayCommand(p.name(), cmd.Flags(), o)
			o.given = cmd.Flags().Changed
			if err := refuseMisplacedInput(o, cmd.Flags()); err != nil {
				return err
			}
			return run(cmd.Context(), p, o, s)
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	defaults := script.DefaultConfig()
	for _, h := range script.Headers() {
		if p.supports(h.Name) {
			o.headerFlags[h.Name] = addHeaderFlag(f, h.Name, defaults.Value(h.Name))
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
	o.picture.addFlags(cmd, p.Pictures)

	GroupFlags(cmd, "Cluster", "servers", "clients", "seed", "for", "workload", "keys")
	GroupFlags(cmd, "Faults", "faults", "loss", "duplicate", "reorder", "latency", "bandwidth", "disk", "without", "bug")
	GroupFlags(cmd, "Raft and the service", "heartbeat", "election", "reads", "snapshot", "sessions", "window", "uncommitted")
	GroupFlags(cmd, "Inspect", "explain", "about", "at", "until", "solve")
	GroupFlags(cmd, "Output", "json", "trace", "history", "picture", "view", "theme", "sheet")
	completeHeaderFlags(cmd, &p)
	return cmd
}

// replayCommand returns the command that repeats the run.
func replayCommand(name string, f *pflag.FlagSet, o runOptions) string {
	args := []string{name, "run"}
	if o.scenario != "" {
		args = append(args, Quote(o.scenario))
	} else if seed := f.Lookup("seed"); !seed.Changed {
		args = append(args, "--seed", seed.Value.String())
	}
	f.VisitAll(func(flag *pflag.Flag) {
		if _, ok := o.headerFlags[flag.Name]; ok && flag.Changed {
			args = append(args, "--"+flag.Name, Quote(flag.Value.String()))
		}
	})
	return strings.Join(args, " ")
}

// headerFlag is the pflag.Value for a header flag. Repeating the flag appends to a list, and replaces any other kind of
// value.
type headerFlag struct {
	text        string
	isList      bool
	placeholder string
}

func (s *headerFlag) String() string { return s.text }
func (s *headerFlag) Type() string   { return s.placeholder }
func (s *headerFlag) Set(text string) error {
	if s.isList && s.text != "" {
		text = s.text + "," + text
	}
	s.text = text
	return nil
}

// headerFlagHelp holds each header flag's placeholder and usage text. These are shorter than in the reference manual,
// so that most flags fit on one line.
var headerFlagHelp = map[string]struct{ placeholder, usage string }{
	"servers":     {"N", "number of servers, 1 to 25"},
	"clients":     {"N", "number of clients, 0 to 100"},
	"seed":        {"N", "random seed"},
	"for":         {"DURATION", "length of the run"},
	"workload":    {"KIND", "what the clients do: " + words.Join(script.WorkloadNames, "or")},
	"keys":        {"N", "keys in the workload, 1 to 10000"},
	"faults":      {"KIND,...", strings.Join(script.FaultNames, ", ") + ", or none"},
	"loss":        {"PERCENT", "percentage of messages that are lost"},
	"duplicate":   {"PERCENT", "percentage of messages that arrive twice"},
	"reorder":     {"PERCENT", "percentage of messages that are overtaken"},
	"latency":     {"RANGE", "travel time of a message"},
	"bandwidth":   {"RATE", "speed of each link between servers, like 10Mbit"},
	"disk":        {"DURATION", "time that a durable write takes"},
	"without":     {"RULE,...", "switch off these rules of Raft"},
	"bug":         {"NAME", "run with this seeded bug"},
	"heartbeat":   {"DURATION", "interval between heartbeats"},
	"election":    {"RANGE", "election timeout"},
	"reads":       {"KIND", "how a Get is served: " + words.Join(script.ReadsNames, "or") + " (default " + kv.ReadsByLog.String() + ")"},
	"snapshot":    {"BYTES", "log size that triggers a snapshot, or none"},
	"sessions":    {"KIND", "how servers remember clients: implicit, registered, or N to keep only the N most recent"},
	"window":      {"N", "operations in flight per client, 1 to 16"},
	"uncommitted": {"BYTES", "a leader refuses clients once this many bytes are uncommitted"},
}

// addHeaderFlag defines a header flag with the given default value.
func addHeaderFlag(f *pflag.FlagSet, name, value string) *headerFlag {
	help := headerFlagHelp[name]
	v := &headerFlag{text: value, placeholder: help.placeholder}
	if name == "without" || name == "faults" {
		v.isList = true
		v.text = ""
	}
	f.Var(v, name, help.usage)
	return v
}

// completeHeaderFlags registers shell completions for the values of --without, --faults, --reads and --workload.
func completeHeaderFlags(cmd *cobra.Command, p *Program) {
	if p.supports("without") {
		completeFlag(cmd, "without", completeList(p.Code.RuleNames()))
	}
	completeFlag(cmd, "faults", completeList(script.FaultNames))
	completeFlag(cmd, "reads", completeWord(script.ReadsNames))
	completeFlag(cmd, "workload", completeWord(script.WorkloadNames))
}
