package mitlab

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
)

// commandPrinter writes the commands that a report suggests. Each keeps the user's settings.
type commandPrinter struct {
	*Options
	withoutRaft bool // the lab has only one server
}

// replayCommand returns the command that repeats a run. rule is that of its failure, or "", and warn
// has the rules for --warn.
func (c commandPrinter) replayCommand(s spec, rule string, warn []string) string {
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
	if s.keep != nil {
		flag("steps", formatSteps(s.keep))
	}
	if rule != "" && status(rule) != statusNotJudged {
		flag("seeds", strconv.Itoa(replaySeeds))
	}
	limit := c.Time
	if rule == job.TimeLimit {
		limit *= 4
	}
	return c.command(words, limit, warn)
}

// warnCommand returns the user's command with one more rule for --warn, or "" if --warn does not
// accept the rule.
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
	if len(c.Seeds) > maxSeeds/factor { // the flag has no room for more, so other seeds follow
		first += uint64(len(c.Seeds))
	}
	if first != 1 {
		words = append(words, "--seed", fmt.Sprint(first))
	}
	seeds := min(max(factor*len(c.Seeds), replaySeeds), maxSeeds)
	return c.command(append(words, "--seeds", strconv.Itoa(seeds)), c.Time, c.Warn)
}

// courseCommand returns the command that runs the course's own tests. It returns "" if the runs were such tests, or
// if the tree has none.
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

// command returns a command with the flags that select some runs, and with the user's settings.
func (c commandPrinter) command(selection []string, limit time.Duration, warn []string) string {
	words := []string{c.Program, "lab"}
	if c.Dir != "" {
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

// warnNames returns the names of some rules for --warn. They have no spaces, and so need no quotes.
func warnNames(rules []string) (names []string) {
	for _, rule := range rules {
		names = append(names, strings.ReplaceAll(rule, " ", "-"))
	}
	return names
}

// parseWarn returns the rules for the values of --warn. It also accepts a name as a report spells it.
func parseWarn(names []string) (rules []string, err error) {
	tolerable := judge.Tolerable()
	known := warnNames(tolerable)
	for _, name := range warnNames(names) {
		i := slices.Index(known, strings.ToLower(name))
		if i < 0 {
			return nil, fmt.Errorf("--warn: found %q, but the findings are %s", name, strings.Join(known, ", "))
		}
		rules = union(rules, tolerable[i:i+1])
	}
	return rules, nil
}

// replaySeeds is the number of seeds in a replay command. Any edit can change the timing of the
// one run, and the bug must not then look fixed.
const replaySeeds = 20

// formatSteps writes increasing numbers like 1-3,7.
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

func parseSteps(text string, most int) (list []int, err error) {
	for part := range strings.SplitSeq(text, ",") {
		first, last, isRange := strings.Cut(part, "-")
		if !isRange {
			last = first
		}
		from, _ := strconv.Atoi(first) // 0 is invalid too
		to, _ := strconv.Atoi(last)
		if from < 1 || to < from || to > most {
			return nil, fmt.Errorf("--steps: found %q, but this test has the steps 1 to %d: write them like 1-3,7", part, most)
		}
		for ; from <= to; from++ {
			list = append(list, from)
		}
	}
	return list, nil
}
