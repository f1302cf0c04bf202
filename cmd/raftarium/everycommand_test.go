//go:build !js

package main

import (
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/command"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/cmd/raftarium/internal/root"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/usercache"
)

func fullProgram() cli.Program {
	return cli.Program{Code: ourCode(), Package: "./cmd/raftarium", Pictures: command.Pictures(), More: ownCommands()}
}

// allCommands returns the commands directly below the root, keyed by name.
func allCommands(t *testing.T) map[string]*cobra.Command {
	t.Helper()
	all := map[string]*cobra.Command{}
	// Only a running command can reach the root.
	probe := &cobra.Command{Use: "probe", Run: func(probe *cobra.Command, _ []string) {
		for _, cmd := range probe.Root().Commands() {
			all[cmd.Name()] = cmd
		}
	}}
	p := fullProgram()
	p.More = append(p.More, probe)
	if status := root.Main(t.Context(), p, []string{"probe"}, cli.Streams{Out: io.Discard, Err: t.Output()}); status != 0 {
		t.Fatalf("the command that lists the others ended with status %d, want 0", status)
	}
	delete(all, "probe")
	return all
}

// folderWithInputs returns a folder with an input for each command that needs one.
func folderWithInputs(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	for folder, source := range map[string]string{"data": "../../kv/live/internal/driver/testdata/format2", "lab": "internal/mitlab/testdata/small"} {
		if err := os.CopyFS(filepath.Join(dir, folder), os.DirFS(source)); err != nil {
			t.Fatalf("copying %s: %v", source, err)
		}
	}
	for name, text := range map[string]string{
		"h.txt":                  "c1 0 1 put x a\nc2 2 3 get x -> a\n",
		"sheet.csv":              "Student,ID,Election (7)\nPoints Possible,,10\n\"Lee, Ann\",101,\n",
		"bo/01-election/node.go": "package main\n",
		// The import is refused, so grading this needs no compiler.
		"leeann_101_2001_work/01-election/node.go": "package main\n\nimport _ \"unsafe\"\n",
	} {
		name = filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte(text), 0o666)); err != nil {
			t.Fatalf("writing an input: %v", err)
		}
	}
	return dir
}

func TestEveryCommandReportsAnInterruptAlike(t *testing.T) {
	dir := folderWithInputs(t)
	clitest.UseTemporaryFolder(t)
	usercache.Replace(t) // some commands unpack the embedded source
	// DIR stands for the folder with the inputs.
	lines := map[string]string{
		"grade":    "--exercise 01-election DIR/leeann_101_2001_work",
		"handout":  "DIR/handout",
		"history":  "DIR/h.txt --picture DIR/h.svg",
		"hunt":     "",
		"lab":      "DIR/lab/raft",
		"practice": "--sheet DIR/sheet.html",
		"replay":   "DIR/data --out DIR/run.txt",
		"run":      "",
		"try":      "DIR/bo 01-election",
		"web":      "--out DIR/site",
	}
	exempt := []string{
		"bug", "completion", "help", "rules", "scenarios", "search", "version", // they finish at once
		"serve", // an interrupt is its normal end
		"kv",    // it must say whether the operation took effect
	}

	for _, name := range slices.Sorted(maps.Keys(allCommands(t))) {
		line, isListed := lines[name]
		if !isListed {
			expect.Equal(t, name+" has a line or an exemption in this test", slices.Contains(exempt, name), true)
			continue
		}
		args := []string{name}
		for word := range strings.FieldsSeq(line) {
			args = append(args, strings.Replace(word, "DIR", dir, 1))
		}

		// Most commands are interrupted at their start. history must get as far as its picture, which ignores that.
		ctx, interrupt := context.WithCancel(t.Context())
		p := fullProgram()
		p.Pictures.Views = []string{"cluster"}
		p.Pictures.Picture = func(context.Context, io.Writer, cli.Drawing) (string, error) {
			interrupt()
			<-t.Context().Done()
			return "", nil
		}
		if name != "history" {
			interrupt()
		}
		var stderr strings.Builder
		status := root.Main(ctx, p, args, cli.Streams{In: strings.NewReader(""), Out: io.Discard, Err: &stderr})
		interrupt()

		expect.Equal(t, name+": the exit status", status, cli.StatusFailed)
		expect.Contains(t, name+": standard error", stderr.String(), "raftarium: interrupted")
	}
}
