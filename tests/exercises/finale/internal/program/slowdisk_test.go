package program

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

func TestTimersOutlastTheWritesOfASlowDisk(t *testing.T) {
	for sync := time.Duration(0); sync <= 250*time.Millisecond; sync += 5 * time.Millisecond {
		t.Run(fmt.Sprint("fsync takes ", sync), func(t *testing.T) {
			code := stretched(codeWith(""), stretchFor(sync))
			var ofNode raft.Effects
			code.Raft.New().Step(&raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming}, &ofNode)
			var ofClient kv.ClientEffects
			client := code.Client.New()
			client.Step(&kv.ClientStart{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: kv.DefaultClientTiming}, &ofClient)
			client.Step(&kv.Invoke{Op: kv.Op{Kind: kv.Get, Key: "x"}}, &ofClient)

			if timeout := ofNode.Timers[0].Min; timeout < 6*sync {
				t.Errorf("the node's timeout is %v, want at least %v (six fsyncs)", timeout, 6*sync)
			}
			if timeout := ofClient.Timers[0].Min; timeout < 6*sync {
				t.Errorf("the client's timeout is %v, want at least %v (six fsyncs)", timeout, 6*sync)
			}
			isSlow := sync >= slowSync
			expect.Equal(t, fmt.Sprintf("the advice %q mentions fsync (slow from %v on)", slowDiskAdvice(sync), slowSync), strings.Contains(slowDiskAdvice(sync), "fsync"), isSlow)
			expect.Equal(t, fmt.Sprintf("the timers' stretch factor %d exceeds 1 (slow from %v on)", stretchFor(sync), slowSync), stretchFor(sync) > 1, isSlow)
		})
	}
}

func TestServeAdvisesDeletingOnlyDamagedData(t *testing.T) {
	c := temporaryCluster(t)
	file := filepath.Join(c.Folder, "s1", "saves.txt")
	if err := os.MkdirAll(file+".new", 0o777); err != nil { // like a full disk, it keeps the server from writing
		t.Fatalf("making s1's disk unwritable: %v", err)
	}
	wantError(t, "serving with an unwritable disk", serve(t.Context(), codeWith(""), c, 1, io.Discard), "(?s)s1 cannot start.*don't delete any of it")

	if err := os.WriteFile(file, []byte("garbage\n"), 0o666); err != nil {
		t.Fatalf("damaging s1's file: %v", err)
	}
	wantError(t, "serving with a damaged file", serve(t.Context(), codeWith(""), c, 1, io.Discard), "(?s)line 1 of .* is damaged.*stop them and delete")
}
