package opening

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/practice"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/teach/textkind"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// BugPrefix marks a scenario argument as a seeded bug, as in "bug:perch".
const BugPrefix = "bug:"

// linkSourceName is what error messages call a scenario that came from a link.
const linkSourceName = "the address"

// checkedScenario loads and validates a scenario, for commands without header flags.
func checkedScenario(ctx context.Context, name string, p cli.Program, s cli.Streams) (*script.Scenario, error) {
	sc, err := OpenScenario(ctx, name, p, s, nil)
	if sc == nil {
		return nil, err
	}
	if err := sc.Check(p.Code.Known()); err != nil {
		return nil, cli.Misuse(err)
	}
	if err := CheckFaultsFit(ctx, sc.Config); err != nil {
		return nil, err
	}
	return sc, nil
}

// Approximate memory cost of planned faults, in bytes per second of virtual time.
const (
	runFaultBytes    = 200 // for each kind of fault in --faults, which adds about one step a second
	serverFaultBytes = 20  // added to runFaultBytes for each server, because a fault can list every server
)

// CheckFaultsFit returns an error if there isn't enough memory to plan cfg's random faults.
func CheckFaultsFit(ctx context.Context, cfg script.Config) error {
	bytesPerSecond := len(cfg.Faults) * (runFaultBytes + cfg.Servers*serverFaultBytes)
	return cli.GuardMemory(ctx).CheckFaultPlan(cfg.For, uint64(bytesPerSecond))
}

// ApplyDefaultLength gives an endless scenario the default length. Runs saved from free play are endless (`for 0s`).
func ApplyDefaultLength(sc *script.Scenario) {
	if sc.Config.For == 0 {
		sc.Config.For = script.DefaultConfig().For
		delete(sc.Set, "for")
	}
}

// ExtendPastLastStep lengthens sc if necessary to include its last step, unless it sets its own length.
func ExtendPastLastStep(sc *script.Scenario) {
	if n := len(sc.Steps); n > 0 && !sc.Set["for"] && sc.Steps[n-1].At.Duration() >= sc.Config.For {
		sc.Config.For = sc.Steps[n-1].At.Duration() + time.Second
	}
}

// OpenScenario loads a scenario. name may be a file, "-" for standard input, "bug:NAME", "practice:N", a link, or a
// built-in scenario. It returns nil if name is empty, and stops waiting for input if ctx is cancelled.
//
// The caller must still apply flags, which may be nil, and validate the result; see [script.ParseFor]. A mistake in the
// file is a usage error, but failing to read an existing file is not.
func OpenScenario(ctx context.Context, name string, p cli.Program, s cli.Streams, flags func(*script.Config) error) (*script.Scenario, error) {
	if name == "" {
		return nil, nil
	}
	var sc *script.Scenario
	err := cli.AwaitInput(ctx, "scenario", func() (err error) {
		sc, err = ReadScenario(name, p, s, flags)
		return err
	})
	if err != nil {
		return nil, err
	}
	checkComments(sc, s)
	return sc, nil
}

// checkComments warns about mistakes in sc's comments, which don't stop it from running.
func checkComments(sc *script.Scenario, s cli.Streams) {
	file := scenarios.New(filepath.Base(sc.Source.Name), sc.Source.Text)
	if warning := file.Warning(); warning != "" {
		fmt.Fprintf(s.Err, "warning: %s: %s\n", script.Visible(sc.Source.Name), warning)
	}
	if _, err := article.RowWords(file); err != nil {
		fmt.Fprintf(s.Err, "note: %v\n", err)
	}
}

// ReadScenario is the blocking part of OpenScenario.
func ReadScenario(name string, p cli.Program, s cli.Streams, flags func(*script.Config) error) (*script.Scenario, error) {
	r, sourceName := s.In, name
	if bug, ok := strings.CutPrefix(name, BugPrefix); ok {
		b, err := FindBug(p, bug)
		if err != nil {
			return nil, err
		}
		r = strings.NewReader(b.Scenario)
	} else if number, ok := strings.CutPrefix(name, exam.PracticePrefix); ok {
		text, err := practiceScenario(p, number)
		if err != nil {
			return nil, err
		}
		r = strings.NewReader(text)
	} else if IsLink(name) {
		text, source, err := linkedScenario(&p, name)
		if err != nil {
			return nil, err
		}
		r, sourceName = strings.NewReader(text), source
	} else if isRecording(name) {
		return nil, cli.Misusef("%s is a recording, which only the visualizer plays: open it with `%s %s`", name, p.CommandName(), cli.Quote(name))
	} else if name == "-" {
		sourceName = "standard input"
	} else {
		f, file, err := openNamed(&p, name)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, noScenario(&p, name)
		}
		if cli.IsMisuse(err) {
			return nil, err
		}
		if err != nil {
			return nil, fmt.Errorf("reading the scenario: %w", err)
		}
		defer f.Close()
		r, sourceName = f, file
	}

	head, err := io.ReadAll(io.LimitReader(r, textkind.HeadSize))
	if err != nil {
		return nil, fmt.Errorf("reading the scenario: %w", err)
	}
	if textkind.Of(string(head)) == textkind.History {
		return nil, cli.Misusef("%s is a history of client operations, not a scenario or a set of logs: check it with `%s history %s`",
			script.Visible(sourceName), p.CommandName(), cli.Quote(name))
	}
	in := eagerGCReader{Reader: io.MultiReader(bytes.NewReader(head), r)}
	defer in.restoreGC()
	sc, err := script.ParseFor(&in, sourceName, p.Code.Known(), flags)
	if cli.IsMisuse(err) {
		return nil, err
	}
	if _, wrong := errors.AsType[*script.Errors](err); wrong {
		return nil, cli.Misuse(cli.WithFlagNames(err))
	}
	if err != nil {
		return nil, fmt.Errorf("reading the scenario: %w", err)
	}
	return sc, nil
}

// openNamed opens the named file, falling back to the built-in scenario of that name. It also returns the name to use
// in error messages.
func openNamed(p *cli.Program, name string) (io.ReadCloser, string, error) {
	names, err := cli.ExpandGlobs([]string{name})
	if err != nil {
		return nil, name, err
	}
	if len(names) > 1 {
		return nil, name, cli.Misusef("found %q, which matches %d files, but a run takes only one scenario", name, len(names))
	}
	if built, ok := builtIn(p, name); ok {
		return io.NopCloser(strings.NewReader(built.Text)), built.File(), nil
	}
	if IsFolder(names[0]) {
		return nil, name, fmt.Errorf("%q is a directory: name a file in it, or show all its files with the `web` command", names[0])
	}
	f, err := os.Open(nameOnDisk(names[0]))
	return f, names[0], err
}

// nameOnDisk returns name in whichever Unicode normalisation form exists on disk. Typed umlauts are composed, but those
// in macOS archives are decomposed.
func nameOnDisk(name string) string {
	dir, file := filepath.Split(name)
	for _, form := range []string{name, dir + norm.NFD.String(file), norm.NFD.String(name), norm.NFC.String(name)} {
		if _, err := os.Lstat(form); err == nil {
			return form
		}
	}
	return name
}

// IsFile reports whether name exists and isn't a folder.
func IsFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && !info.IsDir()
}

// IsFolder reports whether name is an existing folder.
func IsFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// noScenario returns the error for a name that is neither a file nor a built-in scenario.
func noScenario(p *cli.Program, name string) error {
	near := scenarios.Nearest(name, cli.SuggestedScenarios(name))
	near = slices.DeleteFunc(near, func(name string) bool {
		_, ok := findBuiltIn(p, name)
		return !ok // the program may lack a demonstration's rule
	})
	for i := range near {
		near[i] = strconv.Quote(near[i] + words.Either(strings.HasSuffix(name, ".txt"), ".txt", ""))
	}
	problem := fmt.Sprintf("there is no scenario %q", name)
	switch {
	case len(near) > 0:
		problem += fmt.Sprintf("; did you mean %s, which %s with the program?", strings.Join(near, " or "), words.Either(len(near) == 1, "comes", "come"))
	case filepath.Ext(name) != "" || filepath.Base(name) != name || !p.Supports("without"):
		problem += ", and no file with that name"
	default:
		problem += fmt.Sprintf("; `%s %s` lists them", p.CommandName(), cli.ScenariosCommand)
	}
	return cli.Misuse(missingScenario(problem))
}

// missingScenario is an error with its own message that matches fs.ErrNotExist.
type missingScenario string

func (m missingScenario) Error() string { return string(m) }
func (missingScenario) Unwrap() error   { return fs.ErrNotExist }

// FindBug returns the bug with the given name, or an error that lists the valid names.
func FindBug(p cli.Program, name string) (*cluster.Bug, error) {
	if b, ok := p.Code.Bug(name); ok {
		return b, nil
	}
	if len(p.Code.Bugs) == 0 {
		return nil, cli.Misusef("found the bug %q, but this program has no seeded bugs: only raftarium itself has them", name)
	}
	if near := script.Nearest(name, p.Code.Known().Bugs); near != "" {
		return nil, cli.Misusef("found %q, but no seeded bug has that name; did you mean %q?", name, near)
	}
	return nil, cli.Misusef("found %q, but no seeded bug has that name; the bugs are %s", name, strings.Join(p.Code.Known().Bugs, ", "))
}

// practiceScenario returns the scenario text for the given question number.
func practiceScenario(p cli.Program, number string) (string, error) {
	n, err := strconv.ParseUint(number, 10, 64)
	if err != nil {
		return "", cli.Misusef("found %q, but expected the number of a question, like practice:2", exam.PracticePrefix+number)
	}
	q, err := practice.New(p.Code, n)
	if err != nil {
		return "", err
	}
	if q.Scenario == "" {
		return "", cli.Misusef("question %d has no run, because its logs are impossible. %s", n, q.Answer.Reason)
	}
	return q.Scenario, nil
}
