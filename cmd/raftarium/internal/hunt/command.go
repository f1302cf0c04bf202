// Package hunt implements `raftarium hunt`, which searches random runs for a failure. This file has the flags; read
// huntRunner (runner.go) next. The runs themselves come from netsim/cluster/hunt.
package hunt

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/cmd/raftarium/internal/output"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
)

// huntOptions holds the options for `raftarium hunt`.
type huntOptions struct {
	seeds, from uint64
	jobs        int
	headerFlags map[string]*cli.HeaderFlag // keyed by the name of the header line that each one sets
	out         string
	json        bool
	shard       string
	keepGoing   bool
	minimise    bool
	merge       bool
	files       []string // the files to merge
}

// huntHeaders lists the scenario headers that hunt accepts as flags.
var huntHeaders = []string{"for", "servers", "clients", "without"}

// huntFaultBytes is the approximate memory cost of one seed's planned faults, per second of virtual time. The densest
// seeds have 130 steps a second.
const huntFaultBytes = 13_000

// defaultSeeds makes a hunt take about a minute on two cores.
const defaultSeeds = 1000

// Command returns the `hunt` command.
func Command(p cli.Program, s cli.Streams) *cobra.Command {
	o := huntOptions{headerFlags: map[string]*cli.HeaderFlag{}}
	faults := "partitions, crashes, slow disks"
	if hunt.Default(p.Code).Upright {
		faults = "partitions, pauses"
	}
	cmd := &cobra.Command{
		Use:   "hunt",
		Short: "Search random runs for a failure, and minimise it",
		Long: `hunt tries random runs with faults such as ` + faults + ` and late
messages, until one of them breaks a guarantee of Raft or the service. It cuts that
run down to a short scenario, saves it, and explains the failure.

Each seed gives one long run and ` + strconv.Itoa(hunt.ShortRuns) + ` short ones. The same command finds the same
failure on every computer.`,
		Example: `  raftarium hunt --seeds 10000 --for 30s` +
			p.Example("without", "raftarium hunt --without truncate-on-conflict --out small.raft") + `
  raftarium hunt --seeds 10000 --shard 2/8 --json > shard-2.jsonl
  raftarium hunt --merge shard-*.jsonl`,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			if o.merge {
				return nil, cobra.ShellCompDirectiveDefault
			}
			return nil, cobra.ShellCompDirectiveNoFileComp
		},
		Args: func(cmd *cobra.Command, args []string) error {
			switch {
			case !o.merge:
				return cli.NoArgs(cmd, args)
			case len(args) == 0:
				return cli.Misusef("--merge needs the files that the shards wrote with --json")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.merge {
				o.files = args
				if err := checkMergeFlags(cmd.Flags()); err != nil {
					return err
				}
				return mergeHunts(cmd.Context(), o, s)
			}
			return runHunt(cmd.Context(), p, o, cmd.Flags(), s)
		},
	}
	cli.ListStatuses(cmd, `  0 no run or test failed             5 no progress, or no run had a leader
  3 safety or exactly once violated   6 linearizability unknown for some run
  4 not linearizable`)
	f := cmd.Flags()
	f.SortFlags = false
	f.Uint64Var(&o.seeds, "seeds", defaultSeeds, "try `N` seeds")
	f.Uint64Var(&o.from, "from", 1, "the first `seed`")
	f.IntVar(&o.jobs, "jobs", 0, "try `N` seeds at once; 0 means one per core")
	defaults := huntConfig(hunt.Default(p.Code))
	for _, name := range huntHeaders {
		if p.Supports(name) {
			o.headerFlags[name] = cli.AddHeaderFlag(f, name, defaults.Value(name))
		}
	}
	f.Lookup("for").Usage = "the length of each seed's long run; a run whose faults never heal may be extended"
	f.StringVar(&o.out, "out", "", "write the failing run to this `file`, as a scenario")
	f.BoolVar(&o.minimise, "minimise", true, "cut the failing run down to the faults that it needs")
	f.BoolVar(&o.keepGoing, "keep-going", false, "try all seeds, even after one has failed")
	f.StringVar(&o.shard, "shard", "", "try only part `i/n` of the seeds; 2/8 is the second of eight parts")
	f.BoolVar(&o.json, "json", false, "print JSON lines: an object for each seed, and a summary")
	f.BoolVar(&o.merge, "merge", false, "combine the files that several hunts wrote with --shard and --json")
	cli.GroupFlags(cmd, "Search", "seeds", "from", "keep-going", "minimise", "jobs")
	cli.GroupFlags(cmd, "Cluster", huntHeaders...)
	cli.GroupFlags(cmd, "Output", "out", "json")
	cli.GroupFlags(cmd, "Several machines", "shard", "merge")
	if p.Supports("without") {
		cli.CompleteFlag(cmd, "without", cli.CompleteList(p.Code.RuleNames()))
	}
	return cmd
}

// checkMergeFlags rejects flags that configure a hunt, because --merge doesn't run one.
func checkMergeFlags(f *pflag.FlagSet) error {
	var names []string
	f.Visit(func(flag *pflag.Flag) {
		if flag.Name != "merge" && flag.Name != "json" {
			names = append(names, "--"+flag.Name)
		}
	})
	if len(names) > 0 {
		return cli.Misusef("found %s with --merge, which accepts only files and --json", strings.Join(names, " "))
	}
	return nil
}

// huntConfig converts hunt options to a scenario configuration.
func huntConfig(o hunt.Options) script.Config {
	cfg := script.DefaultConfig()
	cfg.Servers, cfg.Clients, cfg.For, cfg.Without = o.Servers, o.Clients, o.For, o.Without
	return cfg
}

// huntPlan validates the flags, and returns the hunt's options and the shard to run.
func huntPlan(p cli.Program, o huntOptions, changed func(string) bool) (hunt.Options, shard, error) {
	cfg := huntConfig(hunt.Default(p.Code))
	var errs []error
	for _, name := range huntHeaders {
		if !changed(name) {
			continue
		}
		if err := cfg.Set(name, o.headerFlags[name].Text); err != nil {
			errs = append(errs, fmt.Errorf("--%s: %w", name, err))
		}
	}
	h := hunt.Default(p.Code)
	h.Servers, h.Clients, h.For, h.Without = cfg.Servers, cfg.Clients, cfg.For, cfg.Without
	h.ExactServers = changed("servers")
	if cfg.For < minHuntRunLength {
		errs = append(errs, fmt.Errorf("--for: found %s, but a hunt's runs must last at least %s to leave time for faults", cfg.For, minHuntRunLength))
	}
	if o.seeds == 0 {
		errs = append(errs, errors.New("--seeds: at least 1 seed is needed"))
	}
	if o.seeds > 0 && o.from > ^uint64(0)-(o.seeds-1) {
		errs = append(errs, fmt.Errorf("--from: the seeds would go past the largest one, %d", ^uint64(0)))
	}
	if err := output.CheckName("--out", o.out, "the report"); err != nil {
		errs = append(errs, err)
	}
	if o.jobs < 0 {
		errs = append(errs, fmt.Errorf("--jobs: found %d, but expected 1 or more, or 0 for one job per core", o.jobs))
	}
	part, err := chooseShard(o.shard, os.Getenv)
	if err != nil {
		errs = append(errs, err)
	}
	if len(errs) == 0 {
		if err := cfg.Check(p.Code.Known()); err != nil {
			errs = append(errs, cli.WithFlagNames(err))
		}
	}
	if len(errs) > 0 {
		return h, part, cli.Misuse(errors.Join(errs...))
	}
	return h, part, nil
}

// minHuntRunLength leaves some time for faults before a run's recovery period.
const minHuntRunLength = 4 * time.Second

// huntCommand returns the command line that repeats the hunt, without the seed range or any output flags.
func huntCommand(name string, f *pflag.FlagSet) string {
	words := []string{name, "hunt"}
	for _, name := range huntHeaders {
		if flag := f.Lookup(name); flag != nil && flag.Changed { // not every program has every flag
			words = append(words, "--"+name, cli.Quote(flag.Value.String()))
		}
	}
	return strings.Join(words, " ")
}

func runHunt(ctx context.Context, p cli.Program, o huntOptions, f *pflag.FlagSet, s cli.Streams) error {
	h, part, err := huntPlan(p, o, f.Changed)
	if err != nil {
		return err
	}
	if err := output.CheckOut("--out", o.out, "the report"); err != nil {
		return err
	}
	p.Code = findings.WithCommitWatch(p.Code)
	if o.jobs == 0 {
		o.jobs = runtime.GOMAXPROCS(0)
	}
	hr := &huntRunner{flags: o, options: h, shard: part, program: p.CommandName(), command: huntCommand(p.CommandName(), f), rules: p.Code.Rules(), streams: s}
	if err := cli.GuardMemory(ctx).CheckFaultPlan(h.For, hr.workerCount()*huntFaultBytes); err != nil {
		return err
	}
	if part.total > 1 && !o.json {
		fmt.Fprintf(s.Err, "part %s of the seeds%s\n", part, part.origin)
	}
	defer runtime.KeepAlive(cli.AllocBallast())
	if replaysOneSeed := o.seeds == 1; !replaysOneSeed {
		hr.runTests(ctx, p.Code)
	}
	if err := hr.hunt(ctx, p); err != nil {
		return err
	}
	// A failure found before an interrupt still counts, but the user doesn't want to wait for it to be minimised.
	hr.flags.minimise = hr.flags.minimise && hr.interrupted == nil
	var fileErr error
	if hr.lowestFailure != nil {
		found, err := hr.explain(ctx, p.Code, hr.lowestFailure)
		if err != nil {
			return err
		}
		hr.summary.Failure = found
		fileErr = found.fileErr
		hr.interrupted = cmp.Or(hr.interrupted, found.abortErr)
	} else if hr.undecided != nil && (!hr.flags.json || hr.flags.out != "") {
		fileErr = hr.saveUndecided()
	} else {
		defer output.NoteUnwritten(s.Err, "the hunt found no failing run to save", output.File{Flag: "--out", Name: o.out})
	}
	err = errors.Join(hr.finish(), fileErr, hr.interrupted)
	return findings.CommandError(hr.summary.Status, hr.interrupted != nil, err)
}
