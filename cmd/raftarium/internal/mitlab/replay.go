package mitlab

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
)

// commandPrinter formats the commands that a report suggests, preserving the user's settings.
type commandPrinter struct {
	*Options
	withoutRaft bool // the lab has only one server
}

// replayCommand returns the command that repeats s. rule is the rule that the run broke, or "", and warn lists the
// rules for --warn.
func (c commandPrinter) replayCommand(s runSpec, rule string, warn []string) string {
	var words []string
	flag := func(name, value string) { words = append(words, "--"+name, cli.Quote(value)) }
	switch {
	case s.course:
		flag("run", s.test)
	case s.test == randomTest:
		flag("for", s.config.Value("for"))
		if s.config.Loss > 0 {
			flag("loss", s.config.Value("loss"))
		}
		if len(s.config.Faults) > 0 {
			flag("faults", strings.ReplaceAll(s.config.Value("faults"), " ", ","))
		}
	default:
		flag("test", s.test)
	}
	if !s.course && !c.withoutRaft {
		flag("servers", s.config.Value("servers"))
	}
	flag("seed", s.config.Value("seed"))
	if s.keptSteps != nil {
		flag("steps", formatSteps(s.keptSteps))
	}
	if rule != "" && exitStatus(rule) != statusNotJudged {
		flag("seeds", strconv.Itoa(replaySeeds))
	}
	limit := c.Time
	if rule == job.TimeLimit {
		limit *= 4
	}
	return c.command(words, limit, warn)
}

// openCommand returns the command that opens s, a run with a warning for rule, in the visualizer.
func (c commandPrinter) openCommand(s runSpec, rule string) string {
	// The command must not tolerate this finding, or the visualizer would not stop at it.
	others := slices.DeleteFunc(slices.Clone(c.Warn), func(tolerated string) bool { return tolerated == rule })
	return c.replayCommand(s, "", others) + " --open"
}

// warnCommand returns the user's command with rule added to --warn, or "" if --warn doesn't accept it.
func (c commandPrinter) warnCommand(rule string) string {
	if !slices.Contains(judge.Tolerable(), rule) {
		return ""
	}
	return c.command(slices.Concat(c.TestFlags, c.SeedFlags), c.Time, append(slices.Clone(c.Warn), rule))
}

// moreSeedsCommand returns the user's command with more seeds.
func (c commandPrinter) moreSeedsCommand() string {
	const factor = 5
	words := slices.Clone(c.TestFlags)
	first := c.Config.Seed
	if len(c.Seeds) > maxSeeds/factor { // --seeds would exceed its limit, so move on to fresh seeds
		first += uint64(len(c.Seeds))
	}
	if first != 1 {
		words = append(words, "--seed", fmt.Sprint(first))
	}
	seeds := min(max(factor*len(c.Seeds), replaySeeds), maxSeeds)
	return c.command(append(words, "--seeds", strconv.Itoa(seeds)), c.Time, c.Warn)
}

// courseCommand returns the command that runs the course tests, or "" if we just ran them or there are none.
func (c commandPrinter) courseCommand() string {
	const everyTest = "Test"
	if c.CoursePackage != "" {
		return ""
	}
	if _, _, err := c.Tree.CourseTests(regexp.MustCompile(everyTest)); err != nil {
		return ""
	}
	return c.command([]string{"--run", everyTest}, c.Time, c.Warn)
}

// ourCommand returns the command that runs all our tests on a package.
func (c commandPrinter) ourCommand(pkg string) string {
	o := *c.Options
	o.Race = false // it would switch off the checks that can name a cause
	if pkg != o.Tree.Given {
		o.Dir = fromWorkingFolder(filepath.Join(o.Tree.Root, filepath.FromSlash(pkg)))
		if o.TryCommand != "" {
			o.TryCommand = fmt.Sprintf("%s try %s lab", o.Program, cli.Quote(o.Dir))
		}
	}
	return commandPrinter{Options: &o}.command(nil, o.Time, o.Warn)
}

// fromWorkingFolder makes an absolute path relative if it can, so that a shared report doesn't reveal an account name.
func fromWorkingFolder(path string) string {
	// The system resolves ".." after following links. After an error, Rel fails too.
	working, _ := os.Getwd()
	working, _ = filepath.EvalSymlinks(working)
	if relative, err := filepath.Rel(working, path); err == nil {
		return relative
	}
	return path
}

// command builds a command line from the selection flags and the user's settings.
func (c commandPrinter) command(selection []string, limit time.Duration, warn []string) string {
	words := []string{c.Program, "lab"}
	if c.TryCommand != "" {
		words = []string{c.TryCommand}
	} else if c.Dir != "" {
		words = append(words, cli.Quote(c.Dir))
	}
	words = append(words, selection...)
	flag := func(name, value string) { words = append(words, "--"+name, cli.Quote(value)) }
	if limit != defaultTime {
		flag("time", limit.String())
	}
	if c.Memory != defaultMemory {
		flag("memory", fmt.Sprint(c.Memory>>20))
	}
	for _, m := range c.Fields {
		flag("field", m.String())
	}
	if c.Race {
		words = append(words, "--race")
	}
	if len(warn) > 0 {
		flag("warn", strings.Join(warnNames(warn), ","))
	}
	return strings.Join(words, " ")
}

// warnNames converts rules to their --warn names, which use hyphens so that they need no quoting.
func warnNames(rules []string) (names []string) {
	for _, rule := range rules {
		names = append(names, strings.ReplaceAll(rule, " ", "-"))
	}
	return names
}

// parseWarn converts --warn values to rules. It also accepts the spelling used in reports.
func parseWarn(names []string) (rules []string, err error) {
	tolerable := judge.Tolerable()
	known := warnNames(tolerable)
	for _, name := range warnNames(names) {
		i := slices.Index(known, strings.ToLower(name))
		if i < 0 {
			return nil, fmt.Errorf("--warn: no finding is called %q; the findings are %s", name, strings.Join(known, ", "))
		}
		rules = union(rules, tolerable[i:i+1])
	}
	return rules, nil
}

// replaySeeds is the number of seeds in a replay command. Any edit can change a run's timing, so with a single seed the
// bug could wrongly look fixed.
const replaySeeds = 20

// formatSteps formats ascending numbers as ranges, like 1-3,7.
func formatSteps(list []int) string {
	var parts []string
	for i := 0; i < len(list); i++ {
		from := i
		for i+1 < len(list) && list[i+1] == list[i]+1 {
			i++
		}
		parts = append(parts, strconv.Itoa(list[from]))
		if i > from {
			parts[len(parts)-1] += "-" + strconv.Itoa(list[i])
		}
	}
	return strings.Join(parts, ",")
}

func parseSteps(text string, stepCount int) (list []int, err error) {
	for part := range strings.SplitSeq(text, ",") {
		first, last, isRange := strings.Cut(part, "-")
		if !isRange {
			last = first
		}
		from, _ := strconv.Atoi(first) // an error yields a value that's rejected below
		to, _ := strconv.Atoi(last)
		if from < 1 || to < from || to > stepCount {
			return nil, fmt.Errorf("--steps: found %q, but this test has steps 1 to %d: list them like 1-3,7", part, stepCount)
		}
		for ; from <= to; from++ {
			list = append(list, from)
		}
	}
	return list, nil
}
