package lab

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/lab/job"
)

const (
	leastServers = 3
	replays      = 3
	// The reduction stops after so many runs, or so much processor time.
	reduceRuns = 80
	reduceTime = 5 * time.Second
)

// examine reduces a failing run, repeats it, and writes its recording.
func (r *runner) examine(ctx context.Context, found *outcome) (f *Failure, err error) {
	o, f := found, new(Failure)
	// A run that ends at a limit of the machine takes too long to repeat.
	repeatable := status(o.rule()) != statusNotJudged && o.rule() != job.EndlessLoop
	if repeatable && !o.course && o.keep == nil {
		if o, err = r.reduce(ctx, o); err != nil {
			return nil, err
		}
	}
	for ; repeatable && f.Replays < replays; f.Replays++ {
		again, err := r.run(ctx, o.spec)
		if err != nil {
			return nil, err
		}
		if again.rule() == o.rule() {
			f.Failed++
		}
	}
	f.Finding, f.At, f.Seed, f.Replay = *r.scrubber().finding(o.Failure.Finding), o.Failure.At, o.config.Seed, r.replayCommand(o.spec, o.rule())
	if o != found {
		f.Reduced = fmt.Sprintf("from %.1fs, %d servers and %d steps to %.1fs, %d servers and %s", found.Failure.At.Seconds(),
			found.config.Servers, len(steps(found.test, found.config)), f.At.Seconds(), o.config.Servers, plural(len(o.keep), "step"))
	}
	if f.Seed != found.config.Seed {
		f.Reduced += fmt.Sprintf("; the first failure had seed %d", found.config.Seed)
	}
	if f.Recording, err = r.save(o); f.Recording != "" {
		f.Open = fmt.Sprintf("%s %s --at violation", r.Program, cli.Quote(f.Recording))
	}
	return f, err
}

// reduce removes servers and steps while the run breaks the same rule, and not later.
func (r *runner) reduce(ctx context.Context, best *outcome) (*outcome, error) {
	var err error
	runs, spent, latest := 0, time.Duration(0), best.Failure.At
	try := func(s spec) bool {
		if runs++; err != nil || runs > reduceRuns || spent > reduceTime || len(s.keep) == 0 {
			return false
		}
		var o *outcome
		if o, err = r.run(ctx, s); err != nil {
			return false
		}
		spent += o.cpu
		if o.rule() != best.rule() || o.Failure.At > latest {
			return false
		}
		best, latest = o, min(latest, o.Failure.At+time.Second)
		return true
	}
	whole := func(s spec) spec {
		s.keep = make([]int, len(steps(s.test, s.config)))
		for i := range s.keep {
			s.keep[i] = i + 1
		}
		return s
	}
	best.spec = whole(best.spec)
	// With fewer servers, the same seed gives another run anyway. So other seeds may do as well.
	for s, i := best.spec, 0; i < 6 && best.config.Servers > leastServers; i++ {
		s.config.Servers = leastServers
		try(whole(s))
		s.config.Seed++
	}
	for size := len(best.keep) / 2; size > 0; size = min(size, len(best.keep)) / 2 {
		for end := len(best.keep); end > 0; end -= size {
			s := best.spec
			s.keep = slices.Concat(s.keep[:max(end-size, 0)], s.keep[end:])
			try(s)
		}
	}
	return best, err
}

func (r *runner) replayCommand(s spec, rule string) string {
	words := []string{r.Program, "lab"}
	if r.Dir != "" {
		words = append(words, cli.Quote(r.Dir))
	}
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
	if !s.course {
		flag("servers", s.config.Value("servers"))
	}
	flag("seed", s.config.Value("seed"))
	if s.keep != nil {
		flag("steps", formatSteps(s.keep))
	}
	if status(rule) != statusNotJudged {
		flag("seeds", strconv.Itoa(replaySeeds))
	}
	if rule == job.TimeLimit {
		flag("time", (4 * r.Time).String())
	} else if r.Time != defaultTime {
		flag("time", r.Time.String())
	}
	if r.Memory != defaultMemory {
		flag("memory", fmt.Sprint(r.Memory>>20))
	}
	if r.Race {
		words = append(words, "--race")
	}
	return strings.Join(words, " ")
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
		if parts = append(parts, strconv.Itoa(list[from])); i > from {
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
