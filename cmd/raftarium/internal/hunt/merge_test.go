package hunt

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/plaintext"
	"raftarium/internal/testutil/savedtext"
)

// Shards that are concatenated in one file count separately.
func TestShardsInOneFileAreMergedOnlyIfIntact(t *testing.T) {
	const (
		one = `{"seed":1,"status":3}
{"seed":3,"status":6}
{"summary":true,"hunt":"h","from":1,"seeds":4,"shard":"1/2","tried":2,"undecided":1,"failed":[1],"status":3,"failure":{"seed":1}}
`
		lines = `{"seed":2,"status":4}
{"seed":4,"status":0}
`
		other = lines + `{"summary":true,"hunt":"h","from":1,"seeds":4,"shard":"2/2","tried":2,"undecided":0,"failed":[2],"status":4,"failure":{"seed":2}}
`
	)
	t.Run("both are complete", func(t *testing.T) {
		r := clitest.Invoke(t, one+other, "hunt", "--merge", "-")
		r.WantStatus(cli.StatusUnsafe)
		r.WantInStdout("2 shards, 4 of 4 seeds tried, 2 failed, 1 undecided", "seed 3 leaves linearizability undecided: h --from 3 --seeds 1")
	})
	t.Run("the second is cut off", func(t *testing.T) {
		r := clitest.Invoke(t, one+lines, "hunt", "--merge", "-")
		r.WantStatus(cli.StatusFailed)
		r.WantInStderr("- does not end with a summary: the shard has not finished")
	})
	t.Run("the second is edited", func(t *testing.T) {
		r := clitest.Invoke(t, strings.Replace(one+other, `"failed":[2]`, `"failed":[]`, 1), "hunt", "--merge", "-")
		r.WantStatus(cli.StatusFailed)
		r.WantInStderr("its lines say that [2] failed")
	})
}

func TestShardsAreDecodedLikeOtherText(t *testing.T) {
	const shard = `{"seed":1,"status":0}
{"summary":true,"hunt":"café","from":1,"seeds":1,"shard":"1/1","tried":1,"status":0}
`
	for form, file := range savedtext.Readable(shard) {
		t.Run(form, func(t *testing.T) {
			clitest.Invoke(t, file, "hunt", "--merge", "-").WantStatus(cli.StatusOK)
		})
	}
	for form, file := range savedtext.Ambiguous(shard) {
		t.Run(form, func(t *testing.T) {
			clitest.Invoke(t, file, "hunt", "--merge", "-").WantInStderr(plaintext.ErrEncoding.Error())
		})
	}
}

// asUTF16 converts a text to the format of a redirection in PowerShell: UTF-16 with a byte-order mark
// and CR LF.
func asUTF16(text string) string {
	var b strings.Builder
	for _, u := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"))) {
		b.Write([]byte{byte(u), byte(u >> 8)})
	}
	return b.String()
}

func TestMergeExpandsGlobsAndReadsShardsInUTF16(t *testing.T) {
	dir := t.TempDir()
	for i, status := range []int{3, 0} {
		failed := "[]"
		failure := ""
		if status != 0 {
			failed, failure = fmt.Sprint([]int{i + 1}), fmt.Sprintf(`,"failure":{"seed":%d}`, i+1)
		}
		text := fmt.Sprintf(`{"seed":%d,"status":%d}
{"summary":true,"hunt":"h","from":1,"seeds":2,"shard":"%d/2","tried":1,"undecided":0,"failed":%s,"status":%d%s}
`, i+1, status, i+1, failed, status, failure)
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("shard-%d.jsonl", i)), []byte(asUTF16(text)), 0o600); err != nil {
			t.Fatalf("writing a shard: %v", err)
		}
	}
	r := clitest.Invoke(t, "", "hunt", "--merge", filepath.Join(dir, "shard-*.jsonl"))
	r.WantStatus(cli.StatusUnsafe)
	r.WantInStdout("2 shards, 2 of 2 seeds tried, 1 failed")
	r = clitest.Invoke(t, "", "hunt", "--merge", filepath.Join(dir, "part-*.jsonl"))
	r.WantStatus(cli.StatusMisuse)
	r.WantInStderr("no file matches it")
}
