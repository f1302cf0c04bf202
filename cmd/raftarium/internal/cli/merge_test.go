package cli

import (
	"strings"
	"testing"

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
		r := invoke(t, one+other, "hunt", "--merge", "-")
		r.wantStatus(StatusUnsafe)
		r.wantInStdout("2 shards, 4 of 4 seeds tried, 2 failed, 1 undecided", "seed 3 leaves linearizability undecided: h --from 3 --seeds 1")
	})
	t.Run("the second is cut off", func(t *testing.T) {
		r := invoke(t, one+lines, "hunt", "--merge", "-")
		r.wantStatus(StatusFailed)
		r.wantInStderr("- does not end with a summary: the shard has not finished")
	})
	t.Run("the second is edited", func(t *testing.T) {
		r := invoke(t, strings.Replace(one+other, `"failed":[2]`, `"failed":[]`, 1), "hunt", "--merge", "-")
		r.wantStatus(StatusFailed)
		r.wantInStderr("its lines say that [2] failed")
	})
}

func TestShardsAreDecodedLikeOtherText(t *testing.T) {
	const shard = `{"seed":1,"status":0}
{"summary":true,"hunt":"café","from":1,"seeds":1,"shard":"1/1","tried":1,"status":0}
`
	for form, file := range savedtext.Readable(shard) {
		t.Run(form, func(t *testing.T) {
			invoke(t, file, "hunt", "--merge", "-").wantStatus(StatusOK)
		})
	}
	for form, file := range savedtext.Ambiguous(shard) {
		t.Run(form, func(t *testing.T) {
			invoke(t, file, "hunt", "--merge", "-").wantInStderr(plaintext.ErrEncoding.Error())
		})
	}
}
