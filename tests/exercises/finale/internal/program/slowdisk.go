//go:build !js || !viz

package program

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// An election needs two sequential writes: the candidate's, then the voter's. If they take about as long as the
// election timeout, even a correct Raft can't keep a leader (§5.6). The `test` command therefore stretches all timers
// on a slow disk.
const (
	slowSync   = 25 * time.Millisecond // the default timers suit disks faster than this
	maxStretch = 10                    // waitLimit must still allow several elections
)

// measureSync returns the median latency of three durable writes in folder.
func measureSync(folder string) (typical time.Duration, err error) {
	file, err := os.CreateTemp(folder, "sync")
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, file.Close(), os.Remove(file.Name())) }()

	durations := make([]time.Duration, 3)
	for i := range durations {
		began := time.Now()
		_, err := file.WriteString("test\n")
		if err := errors.Join(err, file.Sync()); err != nil {
			return 0, err
		}
		durations[i] = time.Since(began)
	}
	slices.Sort(durations)
	return durations[len(durations)/2], nil
}

// stretchFor returns the timer multiplier for the given fsync latency.
func stretchFor(sync time.Duration) int { return min(1+int(sync/slowSync), maxStretch) }

// slowDiskAdvice returns advice for a test that timed out, or "" if the disk is fast.
func slowDiskAdvice(sync time.Duration) string {
	if sync < slowSync {
		return ""
	}
	return fmt.Sprintf("An fsync in %s takes %v, which can stall even a correct Raft. To use another disk, set TMPDIR (on Windows, TMP).",
		os.TempDir(), sync.Round(time.Millisecond))
}

// stretched wraps code's node and client to multiply their timers by factor.
func stretched(code cluster.Code, factor int) cluster.Code {
	if factor <= 1 { // avoid needless wrappers, which would appear in panic traces
		return code
	}
	newNode := code.Raft.New
	newClient := code.Client.New
	code.Raft.New = func() raft.Machine { return stretchedNode{newNode(), time.Duration(factor)} }
	code.Client.New = func() kv.Client { return stretchedClient{newClient(), time.Duration(factor)} }
	return code
}

type stretchedNode struct {
	raft.Machine
	factor time.Duration
}

func (n stretchedNode) Step(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	for i := range out.Timers {
		out.Timers[i].Min *= n.factor
		out.Timers[i].Max *= n.factor
	}
}

type stretchedClient struct {
	kv.Client
	factor time.Duration
}

func (c stretchedClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	c.Client.Step(ev, out)
	for i := range out.Timers {
		out.Timers[i].Min *= c.factor
		out.Timers[i].Max *= c.factor
	}
}
