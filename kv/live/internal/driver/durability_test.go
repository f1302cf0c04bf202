//go:build !js

package driver

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/replay"
	"raftarium/raft"
)

var errPower = errors.New("power failure")

// volatileDisks stand for disks with a cache. After stall, no sync completes. cut then loses
// all unsynced writes.
type volatileDisks struct {
	stalled atomic.Pointer[chan struct{}]
	lost    atomic.Int64
}

func (v *volatileDisks) beforeWrite() error {
	if cut := v.stalled.Load(); cut != nil {
		v.lost.Add(1)
		<-*cut
		return errPower
	}
	return nil
}

func (v *volatileDisks) stall(t *testing.T) (cut func()) {
	done := make(chan struct{})
	v.stalled.Store(&done)
	cut = sync.OnceFunc(func() { close(done) })
	t.Cleanup(cut)
	return cut
}

// failPower cuts the power of all servers under load, and returns the verdict on the history.
func failPower(t *testing.T, rounds int, config Config) error {
	var disks volatileDisks
	config.beforeWrite, config.minLog = disks.beforeWrite, 2000
	c := startCluster(t, 3, config)
	h := livetest.Run(t, 8, c.do)
	for range rounds {
		h.AwaitWrites(t, 50)
		lost := disks.lost.Load()
		cut := disks.stall(t)
		livetest.Await(t, "an unsynced write", func() bool { return disks.lost.Load() > lost })
		time.Sleep(50 * time.Millisecond) // time for a wrong acknowledgement
		cut()
		for id := range c.configs {
			if err := c.stop(id); !errors.Is(err, errPower) {
				noError(t, "stopping after the power failure", err)
			}
		}
		disks.stalled.Store(nil)
		for id := range c.configs {
			c.start(id)
		}
	}
	h.AwaitWrites(t, 20)
	err := h.Check(t)
	if config.Record {
		c.checkReplay()
	}
	if config.changeEffects != nil {
		c.stopBrokenServers()
	}
	return err
}

// stopBrokenServers stops servers whose driver acknowledges entries before they are durable. Such a
// server may have ended already, because it has rightly noticed that it lacks these entries.
func (c *cluster) stopBrokenServers() {
	for id := range c.configs {
		if err := c.stop(id); err != nil {
			wantError(c.t, err, "lacks entries")
		}
	}
}

// checkReplay stops the servers, and requires a complete replay without a violation.
func (c *cluster) checkReplay() {
	var folders []string
	for id, config := range c.configs {
		must(c.t, c.stop(id))
		folders = append(folders, config.Data)
	}
	run, err := replay.Merge(c.ctx, folders...)
	noError(c.t, "merging the records", err)
	if !run.Verdict.OK() {
		c.t.Errorf("the replay's verdict is %+v, want no violation", run.Verdict)
	}
	if len(run.Gaps) > 0 {
		c.t.Errorf("the replay has the gaps %q, want none", run.Gaps)
	}
}

func TestPowerFailureLosesNoAcknowledgedWrite(t *testing.T) {
	t.Parallel()
	noError(t, "checking the clients' history after the power failures", failPower(t, slow.Count(1, 8), Config{Record: true}))
}

func TestPowerFailureCatchesADriverThatRepliesEarly(t *testing.T) {
	t.Parallel()
	early := Config{changeEffects: func(out *raft.Effects) {
		for i := range out.Sends {
			out.Sends[i].After = 0
		}
	}}
	var err error
	// On a busy machine, a round can pass without any reply.
	for try := 0; try < 20 && err == nil; try++ {
		t.Run(fmt.Sprint("try ", try+1), func(t *testing.T) { err = failPower(t, 1, early) })
	}
	expect.Contains(t, "error from checking the history, in up to 20 power failures", fmt.Sprint(err), "not linearizable")
}

func TestErrorsStateWhetherAWriteMayHaveTakenEffect(t *testing.T) {
	t.Parallel()
	var disks volatileDisks
	c := startCluster(t, 1, Config{beforeWrite: disks.beforeWrite})
	must(t, c.append("x", "a"))
	cut := disks.stall(t)
	ctx, cancel := context.WithCancel(c.ctx)
	result := make(chan error, 1)
	go func() {
		_, err := c.Do(ctx, appendOp("x", "b"))
		result <- err
	}()
	livetest.Await(t, "the Append to reach the stalled disk", func() bool { return disks.lost.Load() > 0 })
	cancel()
	err := <-result
	for _, want := range []error{kv.ErrMaybe, context.Canceled} {
		if !errors.Is(err, want) {
			t.Errorf("cancelling a write in the log returned %v, want an error that wraps %q", err, want)
		}
	}
	_, err = c.Do(ctx, appendOp("x", "c"))
	expect.Contains(t, "error from an Append with a cancelled context", fmt.Sprint(err), "had no effect")

	cut()
	c.stop(1)
	ctx, cancel = context.WithTimeout(c.ctx, 20*time.Millisecond)
	defer cancel()
	_, err = c.newClient().Do(ctx, appendOp("x", "d"))
	expect.Contains(t, "error from an Append to a stopped server", fmt.Sprint(err), "had no effect")
	c.Abort()
	expect.Contains(t, "error from an Append after Abort", fmt.Sprint(c.append("x", "e")), "closed; the operation had no effect")
}

// startSample starts a server with a copy of a folder. Never write a sample again: it stands for
// the folders of users.
func startSample(t *testing.T, name string) *cluster {
	c := startCluster(t, 1, Config{})
	must(t, c.stop(1))
	noError(t, "copying the sample folder", os.CopyFS(c.configure(1).Data, os.DirFS("testdata/"+name)))
	c.start(1)
	c.Client = c.newClient()
	return c
}

// The folder has a snapshot, later entries and a session.
func TestDataFolderOfFormat1(t *testing.T) {
	t.Parallel()
	c := startSample(t, "format1")
	c.awaitLog("upgraded the data folder")
	c.want("greeting", "hello, world")
	c.http(1, "POST", "/kv/greeting", "world", 204, sessionHeader, "000000000000000206ebe9b58c521bf0", seqHeader, "2")
	must(t, c.append("greeting", "!"))
	c.want("greeting", "hello, world!")
}

// Its snapshot has the results of two conditional writes, and its log has a third.
func TestDataFolderOfFormat2(t *testing.T) {
	t.Parallel()
	c := startSample(t, "format2")
	c.want("lock", "carol")
	must(t, c.put("lock", ""))
	for session, status := range map[string]int{
		"00000000000000022c4562c2aa655dbc": 204, "0000000000000003f237f1b265868463": 412, "00000000000000042eeb096ab973e3c5": 204,
	} {
		c.http(1, "PUT", "/kv/lock", "again", status, sessionHeader, session, seqHeader, "1", "If-None-Match", "*")
	}
	c.want("lock", "")
}

func TestOutdatedDataFolderIsRefused(t *testing.T) {
	data := t.TempDir()
	noError(t, "copying the sample folder", os.CopyFS(data, os.DirFS("testdata/format2-outdated")))
	err := Run(livetest.Context(t), Config{ID: 1, Data: data, Cluster: map[raft.ID]string{1: livetest.Address(t)}, Log: slog.New(slog.DiscardHandler)})
	expect.Contains(t, "error from starting with the outdated folder", fmt.Sprint(err), "lacks entries that s1 has acknowledged")
}
