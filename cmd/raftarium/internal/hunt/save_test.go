package hunt

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
)

// On a machine with many users, the usual file of a hunt may belong to another user.
func TestAHuntSavesUnderANewNameIfTheUsualOneIsTaken(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir) // for Windows
	usual := filepath.Join(dir, "hunt-7.raft")
	if file, err := saveScenario("", 7, []byte("servers 3\n"), io.Discard); err != nil || file != usual {
		t.Fatalf("the first hunt saves to %q (error: %v), want %q", file, err, usual)
	}
	if file, err := saveScenario("", 7, []byte("servers 4\n"), io.Discard); err != nil || file != filepath.Join(dir, "hunt-7-2.raft") {
		t.Errorf("the second hunt saves to %q (error: %v), want hunt-7-2.raft in %s", file, err, dir)
	}
	if text, err := os.ReadFile(usual); err != nil || string(text) != "servers 3\n" {
		t.Errorf("the first hunt's scenario is now %q (error: %v), want it to keep `servers 3`", text, err)
	}
	// Nobody can overwrite a folder, not even root.
	if err := os.Remove(usual); err != nil {
		t.Fatalf("removing the first hunt's file: %v", err)
	}
	if err := os.Mkdir(usual, 0o700); err != nil {
		t.Fatalf("putting a folder in the file's place: %v", err)
	}
	file, err := saveScenario("", 7, []byte("servers 3\n"), io.Discard)
	if err != nil {
		t.Fatalf("saving with a folder in the way: %v", err)
	}
	if text, err := os.ReadFile(file); err != nil || string(text) != "servers 3\n" {
		t.Errorf("with a folder in the way, %s holds %q (error: %v), want `servers 3`", file, text, err)
	}
	if _, err := saveScenario(usual, 7, nil, io.Discard); err == nil || !strings.HasPrefix(err.Error(), "--out: ") {
		t.Errorf("saving to a folder: got the error %v, want one that begins with `--out: `", err)
	}
}

func TestAHuntReplacesOnlyItsUntouchedResultWithoutACopy(t *testing.T) {
	const scenario = "servers 3\nseed 53\n\nat 1s crash s2\n"
	result := huntChecksum.Append(scenario)
	wantsCopy := map[string]bool{result: false, scenario: true, result + "at 2s heal\n": true}
	for i := range result {
		wantsCopy[result[:i]+string(result[i]^1)+result[i+1:]] = true
	}

	dir := t.TempDir()
	out := filepath.Join(dir, "a.raft")
	kept := filepath.Join(dir, "a-old-1.raft")
	for earlier, want := range wantsCopy {
		if err := os.WriteFile(out, []byte(earlier), 0o666); err != nil {
			t.Fatalf("writing the earlier file: %v", err)
		}
		if _, err := saveScenario(out, 1, []byte("servers 5\n"), io.Discard); err != nil {
			t.Fatalf("replacing %q: %v", earlier, err)
		}
		expect.Equal(t, fmt.Sprintf("%q is copied", earlier), outfile.Peek(kept) == earlier, want)
		os.Remove(kept)
	}
}

func TestAHuntNamesNoFileThatItCouldNotWrite(t *testing.T) {
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "none"))
	t.Setenv("TMP", filepath.Join(t.TempDir(), "none"))
	r := clitest.Invoke(t, "", "hunt", "--without", "majority-to-commit", "--minimise=false", "--seeds", "5", "--for", "5s")
	r.WantStatus(cli.StatusUnsafe)
	r.WantInStderr("cannot write the scenario")
	r.WantNotInStdout("  explain ", "  open ")
}

func TestMergeRefusesSeedsOutsideTheHuntsRange(t *testing.T) {
	const last = "18446744073709551615"
	for name, text := range map[string]string{
		"the failure's seed is above the range": `{"seed":1,"status":0}
{"summary":true,"hunt":"h","from":1,"seeds":1,"shard":"1/1","tried":1,"failed":[],"failure":{"seed":` + last + `},"status":3}`,
		"a result's seed is above the range": `{"seed":` + last + `,"status":0}
{"summary":true,"hunt":"h","from":1,"seeds":1,"shard":"1/1","tried":1,"failed":[],"status":0}`,
		"a hunt beyond the last seed": `{"seed":2,"status":0}
{"summary":true,"hunt":"h","from":2,"seeds":` + last + `,"shard":"1/1","tried":1,"failed":[],"status":0}`,
	} {
		t.Run(name, func(t *testing.T) {
			r := clitest.Invoke(t, text, "hunt", "--merge", "-")
			if r.Status == cli.StatusOK {
				t.Errorf("got exit status 0, want a refusal\n%v", r)
			}
			r.WantInStderr("edited")
		})
	}
}

// The number of untried seeds below a failure can be as large as the type allows.
func TestMergeCountsUntriedSeedsUpToTheLargestSeed(t *testing.T) {
	const last = "18446744073709551615"
	r := clitest.Invoke(t, `{"seed":`+last+`,"status":3}
{"summary":true,"hunt":"h","from":1,"seeds":`+last+`,"shard":"1/1","tried":1,"failed":[`+last+`],"failure":{"seed":`+last+`},"status":3}`, "hunt", "--merge", "-")
	r.WantStatus(cli.StatusUnsafe)
	r.WantInStdout("18446744073709551614 lower seeds were not tried")
}

func TestMergeRefusesOtherHuntFlags(t *testing.T) {
	r := clitest.Invoke(t, "", "hunt", "--merge", "-", "--seeds", "7", "--without", "batching", "--json")
	r.WantStatus(cli.StatusMisuse)
	r.WantInStderr("--seeds --without with --merge")
}
