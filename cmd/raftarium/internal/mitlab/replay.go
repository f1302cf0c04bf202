package mitlab

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// replayCommand returns the command that repeats a run. rule is that of its failure, or "".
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
	if !s.course && r.single == "" {
		flag("servers", s.config.Value("servers"))
	}
	flag("seed", s.config.Value("seed"))
	if s.keep != nil {
		flag("steps", formatSteps(s.keep))
	}
	if rule != "" && status(rule) != statusNotJudged {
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
	for _, m := range r.Fields {
		flag("field", m.String())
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
