package run

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/output"
	"raftarium/internal/host/outfile"
	"raftarium/internal/plaintext"
	"raftarium/internal/teach/history"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster/script"
)

// refuseMisplacedInput returns an error if --trace or --history names a file that the user probably wanted us to read.
// Keeping a copy wouldn't be enough, because the verdict would be about another run.
func refuseMisplacedInput(o runOptions, flags *pflag.FlagSet) error {
	for _, file := range []struct{ flag, name, suffix string }{
		{"trace", o.trace, "-trace.jsonl"},
		{"history", o.history, "-history.html"},
	} {
		kind := inputKind(outfile.Peek(file.name))
		if kind == notAnInput || output.SameFile(file.name, o.scenario) { // output.Check reports the latter
			continue
		}

		scenario := cmp.Or(o.scenario, file.name)
		target := strings.TrimSuffix(file.name, filepath.Ext(file.name)) + file.suffix
		if areSwapped := slices.Contains([]string{".json", ".jsonl", ".html"}, output.Extension(o.scenario)); areSwapped {
			scenario = file.name
			target = o.scenario
		}
		meant := slices.Concat([]string{"run", cli.Quote(scenario)}, flagsExcept(flags, file.flag), []string{"--" + file.flag, cli.Quote(target)})
		if kind == historyInput && scenario == file.name {
			meant = []string{"history", cli.Quote(file.name)}
		}
		return cli.Misusef("--%s would overwrite %s, which holds %s. You probably meant:\n  %s %s",
			file.flag, file.name, kind, o.program, strings.Join(meant, " "))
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
	if contents == "" || output.IsTrace(contents) || isPage {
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
	if textkind.Of(contents) == textkind.History {
		if _, err := history.ReadLong(contents); err != nil {
			return notAnInput
		}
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
				args = append(args, "--"+flag.Name, cli.Quote(value))
			}
		case flag.Value.Type() != "bool":
			args = append(args, "--"+flag.Name, cli.Quote(flag.Value.String()))
		case flag.Value.String() == "true":
			args = append(args, "--"+flag.Name)
		}
	})
	return args
}
