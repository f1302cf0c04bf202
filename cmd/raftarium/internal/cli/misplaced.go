package cli

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"raftarium/internal/host/outfile"
	"raftarium/internal/plaintext"
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster/script"
)

// refuseMisplacedInput returns an error if --trace or --history names a file that the user probably wanted us to read.
// Keeping a copy wouldn't be enough, because the verdict would be about another run.
func refuseMisplacedInput(o runOptions, flags *pflag.FlagSet) error {
	for _, output := range []struct{ flag, name, suffix string }{
		{"trace", o.trace, "-trace.jsonl"},
		{"history", o.history, "-history.html"},
	} {
		kind := inputKind(outfile.Peek(output.name))
		if kind == notAnInput || SameFile(output.name, o.scenario) { // checkOutputs reports the latter
			continue
		}

		scenario := cmp.Or(o.scenario, output.name)
		target := strings.TrimSuffix(output.name, filepath.Ext(output.name)) + output.suffix
		if areSwapped := slices.Contains([]string{".json", ".jsonl", ".html"}, extension(o.scenario)); areSwapped {
			scenario = output.name
			target = o.scenario
		}
		meant := slices.Concat([]string{"run", Quote(scenario)}, flagsExcept(flags, output.flag), []string{"--" + output.flag, Quote(target)})
		if kind == historyInput && scenario == output.name {
			meant = []string{"history", Quote(output.name)}
		}
		return usageErrorf("--%s would overwrite %s, which holds %s. You probably meant:\n  %s %s",
			output.flag, output.name, kind, o.program, strings.Join(meant, " "))
	}
	return nil
}

// The results of inputKind.
const (
	notAnInput    = ""
	historyInput  = "a history"
	logsInput     = "a set of logs"
	scenarioInput = "a scenario"
)

// inputKind classifies a file's contents. A scenario or history with a mistake in it is recognized by its first line.
func inputKind(contents string) string {
	isPage := strings.HasPrefix(contents, "<")
	if contents == "" || isTrace(contents) || isPage {
		return notAnInput
	}
	if kind := validInputKind(contents); kind != notAnInput {
		return kind
	}
	if kind := validInputKind(plaintext.FirstStatement(contents)); kind != logsInput { // almost any line with numbers could be a log
		return kind
	}
	return notAnInput
}

// validInputKind is like inputKind, but recognizes only text that parses.
func validInputKind(contents string) string {
	if _, err := history.ReadLong(contents); err == nil && history.Is(contents) {
		return historyInput
	}

	sc, err := script.Parse(strings.NewReader(contents), "")
	switch {
	case err != nil:
		return notAnInput
	case len(sc.Steps) == 0 && sc.Config.Given.String() != "":
		return logsInput
	case len(sc.Steps) == 0 && len(sc.Set) == 0: // nothing but comments
		return notAnInput
	}
	return scenarioInput
}

// flagsExcept formats the flags that the user gave as command-line arguments, apart from the named one.
func flagsExcept(flags *pflag.FlagSet, name string) (args []string) {
	flags.Visit(func(flag *pflag.Flag) {
		list, isList := flag.Value.(pflag.SliceValue)
		switch {
		case flag.Name == name:
		case isList:
			for _, value := range list.GetSlice() {
				args = append(args, "--"+flag.Name, Quote(value))
			}
		case flag.Value.Type() != "bool":
			args = append(args, "--"+flag.Name, Quote(flag.Value.String()))
		case flag.Value.String() == "true":
			args = append(args, "--"+flag.Name)
		}
	})
	return args
}
