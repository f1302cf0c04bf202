//go:build unix

package grade

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/pflag"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// everyOutput returns arguments that send each of grade's outputs into dir. A new flag is included without a change here.
func everyOutput(dir string) (args []string) {
	Command().Flags().VisitAll(func(f *pflag.Flag) {
		placeholder, _ := pflag.UnquoteUsage(f)
		isInput := slices.Contains([]string{"seeds-from", "gradebook"}, f.Name)
		if (placeholder == "file" || placeholder == "folder") && !isInput {
			args = append(args, "--"+f.Name, filepath.Join(dir, f.Name))
		}
	})
	return args
}

// filesShowing returns the files below dir whose name or contents show text. isOpen selects the folders and files to read.
func filesShowing(t *testing.T, dir, text string, isOpen func(fs.FileMode) bool) (found []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatalf("listing the outputs: %v", err)
	}
	for _, entry := range entries {
		name := filepath.Join(dir, entry.Name())
		info, err := entry.Info()
		switch {
		case err != nil:
			t.Fatalf("reading an output's permissions: %v", err)
		case strings.Contains(entry.Name(), text):
			found = append(found, name)
		case !isOpen(info.Mode()):
		case entry.IsDir():
			found = append(found, filesShowing(t, name, text, isOpen)...)
		default:
			if contents, _ := os.ReadFile(name); strings.Contains(string(contents), text) { // Info has found the file
				found = append(found, name)
			}
		}
	}
	return found
}

// The rules: no output shows the teacher's environment, and other users can't read a secret seed in any output.
func TestNoOutputLeaksASecret(t *testing.T) {
	slow.Test(t, "builds an exercise and a lab")
	defer syscall.Umask(syscall.Umask(0o022))
	t.Setenv("TEACHERS_TOKEN", "swordfish")
	seeds := write(t, filepath.Join(t.TempDir(), "hidden.txt"), fmt.Append(nil, uint64(secretSeed)))

	// Both submissions panic during a run, so that there's a failing run to save.
	const reveal = `panic("found [" + os.Getenv("TEACHERS_TOKEN") + "]")`
	exercise := submit(t, "eve", map[string]int{election: 1}, func(file, text string) string {
		if file != "election.go" {
			return text
		}
		text = strings.Replace(text, "package main\n", "package main\nimport \"os\"\n", 1)
		return strings.Replace(text, "\tn.stateChanged()\n", "\t"+reveal+"\n", 1)
	})
	lab := copyLab(t, "alice", false)
	raft := filepath.Join(lab, "raft", "raft.go")
	text, _ := os.ReadFile(raft) // an empty Raft would fail the test
	write(t, raft, regexp.MustCompile(`(?m)^func \(r \*Raft\) Start\(.*\{$`).ReplaceAll(text, []byte("$0\n"+reveal)))

	for name, submission := range map[string]string{election: exercise, labExercise: lab} {
		dir := t.TempDir()
		write(t, filepath.Join(dir, "html"), []byte("an earlier report with "+secretDigits))
		stdout, err := os.Create(filepath.Join(dir, "stdout"))
		if err != nil {
			t.Fatalf("redirecting the grades: %v", err)
		}
		cmd := Command()
		cmd.SetArgs(append(everyOutput(dir), "--json", "--seeds-from", seeds, "--exercise", name, submission))
		cmd.SilenceUsage = true
		cmd.SetOut(stdout)
		cmd.SetErr(t.Output())
		_ = cmd.ExecuteContext(t.Context()) // the points are lost
		stdout.Close()

		toTeacher := func(fs.FileMode) bool { return true }
		toOthers := func(mode fs.FileMode) bool { return mode.Perm()&0o077 != 0 }
		expect.Contains(t, name+": the files that show the panic", strings.Join(filesShowing(t, dir, "found []", toTeacher), " "), "feedback", "gradescope")
		expect.Contains(t, name+": the files that show the seed", strings.Join(filesShowing(t, dir, secretDigits, toTeacher), " "), "scenarios", "junit", "html-old-1")
		expect.Len(t, name+": the files that show the token", filesShowing(t, dir, "swordfish", toTeacher), 0)
		expect.Len(t, name+": the files that show the seed to other users", filesShowing(t, dir, secretDigits, toOthers), 0)
	}
}
