package mitlab

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/root"
	"raftarium/internal/testutil/expect"
)

func command(t *testing.T, args ...string) (status int, output string) {
	var out strings.Builder
	status = root.Main(t.Context(), cli.Program{More: []*cobra.Command{Command()}}, append([]string{"lab"}, args...), cli.Streams{Out: &out, Err: &out})
	return status, out.String()
}

func TestMisuseIsReportedBeforeTheBuild(t *testing.T) {
	modules := edited(t)
	writeFiles(t, modules, "raft/go.mod", "module raft\n")
	for want, args := range map[string][]string{
		"found no Raft lab":              {t.TempDir()},
		"is not a folder":                {smallLab + "/go.mod"},
		"has its own go.mod":             {modules},
		"raft/election.go:":              {edited(t, "r.votes++", "r.votes+++")},
		"has the function Make":          {edited(t, "func Make(", "func New(")},
		"self int, out chan":             {edited(t, "self int, disk *Persister,", "self int,")},
		"counter has TestCount4A":        {smallLab + "/counter", "--run", "9Z"},
		"the lab's own tests, use --run": {smallLab, "--test", "3B"},
		"be combined with --run":         {smallLab, "--run", "4A", "--loss", "5%"},
		"from crash, partition":          {smallLab, "--faults", "disk"},
		"expected 3 to 25 servers":       {smallLab, "--servers", "1"},
		"--seeds: found 0":               {smallLab, "--seeds", "0"},
		"no finding is called":           {smallLab, "--warn", "time-limit"},
		"--steps needs exactly one test": {smallLab, "--steps", "1"},
		"this test has steps ":           {smallLab, "--test", "backup", "--steps", "1-999"},
	} {
		status, out := command(t, args...)
		expect.Equal(t, fmt.Sprintf("lab %q: exit status", args), namedStatus(status), cli.StatusMisuse)
		expect.Contains(t, fmt.Sprintf("lab %q: output", args), out, want)
	}
}

func TestSnapshotsNeedAllPartsOfTheirInterface(t *testing.T) {
	for name, c := range map[string]struct {
		edits []string
		want  string
	}{
		"complete":          {nil, "2021 to 2024"},
		"no SnapshotValid":  {[]string{"SnapshotValid", "UseSnapshot"}, "2020 or earlier"},
		"swapped arguments": {[]string{"Snapshot(index int, image []byte)", "Snapshot(image []byte, index int)"}, "2020 or earlier"},
	} {
		t.Run(name, func(t *testing.T) {
			tree := must(build.Find(edited(t, c.edits...)))
			expect.Equal(t, "the lab's detected version", tree.Version(), c.want)
			expect.Equal(t, "the lab supports snapshots", tree.Snapshots(), c.edits == nil)
		})
	}
}

func TestRestoreIsSkippedWithoutCodeForSnapshots(t *testing.T) {
	for _, written := range []bool{true, false} {
		dir := edited(t)
		if name := filepath.Join(dir, "kvraft", "server.go"); !written {
			must(0, os.WriteFile(name, []byte(strings.ReplaceAll(string(must(os.ReadFile(name))), "s.node.Snapshot(", "println(")), 0o666))
		}
		r := &runner{Options: Options{Tree: must(build.Find(dir))}}
		r.setTarget(r.findTarget())
		expect.Equal(t, fmt.Sprintf("the restore test is skipped (the service calls Snapshot: %t)", written), r.target.skips(r.Tree, restoreTest), !written)
	}
}

func TestTheComplaintsOfLabgobAreWarnings(t *testing.T) {
	const complaint = "labgob error: lower-case field db of state in RPC or persist/snapshot will break your Raft"
	if w := testerWarnings("=== RUN\n"+complaint+"\npanic: EOF\n", nil); expect.Len(t, "warnings for one labgob error", w, 1) {
		expect.DeepEqual(t, "the warning's lines", w[0].Lines, []string{complaint})
	}
}

func TestFormatStepsAndParseStepsRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		list := rapid.SliceOfNDistinct(rapid.IntRange(1, 40), 1, 30, rapid.ID).Draw(t, "steps")
		slices.Sort(list)
		if got, err := parseSteps(formatSteps(list), 40); err != nil || !slices.Equal(got, list) {
			t.Fatalf("parseSteps(%q) = %v, %v; want %v", formatSteps(list), got, err, list)
		}
	})
}

func TestFlagsMayHaveOneHyphenAsForGoTest(t *testing.T) {
	for args, want := range map[string]string{
		"-run 9Z":              "counter has TestCount4A",
		"-race -run=9Z":        "counter has TestCount4A",
		"-run -race":           `"-race"`,
		"--run -race":          `"-race"`,
		"-race=false -seeds 0": "--seeds: found 0",
		"-count 5":             "there is no flag --count; use `--seeds`",
		"-- -race":             `found "-race", but lab takes one folder`,
	} {
		status, out := command(t, append([]string{smallLab + "/counter"}, strings.Fields(args)...)...)
		expect.Equal(t, "lab "+args+": exit status", namedStatus(status), cli.StatusMisuse)
		expect.Contains(t, "lab "+args+": output", out, want)
	}
}

// namedStatus is an exit status that prints with its meaning.
type namedStatus int

func (s namedStatus) String() string {
	names := map[namedStatus]string{
		cli.StatusOK: "ok", cli.StatusFailed: "failed", cli.StatusMisuse: "misuse", cli.StatusUnsafe: "unsafe",
		cli.StatusNotLinear: "not linearizable", cli.StatusNoProgress: "no progress", cli.StatusLinearUnsure: "undecided",
		cli.StatusCourseTest: "failed course test",
	}
	return fmt.Sprintf("%d (%s)", int(s), names[s])
}
