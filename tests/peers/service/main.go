// Command service benchmarks `raftarium serve` against etcd on Linux. The systems take turns, each with three
// processes, fsync enabled and 256-byte values. Clients connect to the leader. etcd also pays for MVCC and gRPC. Run it
// in this folder, with TMPDIR on a real disk:
//
//	go run .
//
// It prints each measurement's median, range, and ratio to the row above.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"raftarium/kv"
)

var (
	rounds   = flag.Int("rounds", 3, "runs of each system; the result is their median")
	duration = flag.Duration("for", 2*time.Second, "length of a run")
	only     = flag.String("run", "", "regular expression that selects the measurements")
	bin      = flag.String("bin", "", "folder that keeps the programs; an etcd in it is not built again")
	baseline = flag.String("baseline", "", "another raftarium program, such as a release, to measure beside this one")

	temp  string
	value = strings.Repeat("v", 256)
)

type workload struct {
	name                 string
	kind                 kv.Kind
	clients, connections int
}

func main() {
	flag.Parse()
	temp = must(os.MkdirTemp("", "raftarium-service"))
	defer os.RemoveAll(temp)
	if *bin == "" {
		*bin = temp
	}
	*bin = must(filepath.Abs(*bin))
	build("../../../cmd/raftarium", ours)
	if _, err := os.Stat(filepath.Join(*bin, etcd)); err != nil {
		build("etcd", etcd)
	}
	selected := regexp.MustCompile(*only).MatchString
	for _, w := range []workload{
		{"put, 1 client", kv.Put, 1, 1},
		{"put, 64 clients", kv.Put, 64, 64},
		{"put, 64 clients on one connection", kv.Put, 64, 1},
		{"get, 64 clients", kv.Get, 64, 64},
		{"get, 64 clients on one connection", kv.Get, 64, 1},
		{"compare-and-swap, 64 clients", kv.CompareAndSwap, 64, 64},
	} {
		if selected(w.name) {
			compare(w.name, *rounds, []string{etcd, ours, recording}, w.run, "operations/s", "µs of processor time each")
		}
	}
	if selected("failover") {
		compare("failover", 5**rounds, []string{etcdFineTicks, ours}, failover, "ms", "ms after the first timeout")
	}
	if selected("a million keys") {
		compare("a million keys", 1, []string{ours}, millionKeys, "elections", "ms for the slowest put", "MB")
	}
}

func build(dir, name string) {
	fmt.Fprintln(os.Stderr, "building", name)
	cmd := exec.Command("go", "build", "-tags", "headless", "-o", filepath.Join(*bin, name))
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	check(cmd.Run())
}

// compare measures each system, using a fresh cluster every round, and prints the results.
func compare(name string, rounds int, systems []string, measure func(*cluster) []float64, units ...string) {
	fmt.Println(name)
	if *baseline != "" {
		systems = slices.Insert(systems, slices.Index(systems, ours), other) // ratios are relative to the row above
	}
	figures := map[[2]string][]float64{}
	for range rounds {
		for _, system := range systems {
			c := start(system)
			for i, figure := range measure(c) {
				key := [2]string{system, units[i]}
				figures[key] = append(figures[key], figure)
			}
			c.stop()
		}
	}
	above := map[string]float64{}
	for _, system := range systems {
		fmt.Printf("  %-18s", system)
		for _, unit := range units {
			f := figures[[2]string{system, unit}]
			slices.Sort(f)
			median := f[len(f)/2]
			fmt.Printf(" %7.0f %s (%.0f..%.0f)", median, unit, f[0], f[len(f)-1])
			if above[unit] > 0 {
				fmt.Printf(" x%.2f", median/above[unit])
			}
			above[unit] = median
		}
		fmt.Println()
	}
}

func parallel(n int, work func(ctx context.Context, i int)) {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Hour)
	defer cancel()
	var workers sync.WaitGroup
	for i := range n {
		workers.Go(func() { work(ctx, i) })
	}
	workers.Wait()
}

// These limits stop a run before its recording fills up, after which recording would cost nothing.
const (
	maxPuts = 80_000
	maxGets = 300_000
)

func (w workload) run(c *cluster) []float64 {
	leader, _ := c.leader()
	var clients []client
	for range w.connections {
		clients = append(clients, c.connect(c.addresses[leader]))
	}
	parallel(w.clients, func(ctx context.Context, i int) { check(clients[i%len(clients)].Put(ctx, fmt.Sprint("key", i), value)) })
	var done atomic.Int64
	limit := int64(maxPuts)
	switch w.kind {
	case kv.Get:
		limit = maxGets
	case kv.CompareAndSwap: // each operation carries two values
		limit /= 2
	}
	begun, used := time.Now(), c.processorTime()
	parallel(w.clients, func(ctx context.Context, i int) {
		client, key := clients[i%len(clients)], fmt.Sprint("key", i)
		old, next := value, strings.ToUpper(value)
		for n := int64(0); n < limit && time.Since(begun) < *duration; n = done.Add(1) {
			switch w.kind {
			case kv.Put:
				check(client.Put(ctx, key, value))
			case kv.Get:
				if must(client.Get(ctx, key)) != value {
					panic("a get returned a wrong value")
				}
			case kv.CompareAndSwap:
				if !must(client.CompareAndSwap(ctx, key, old, next)) {
					panic("a comparison failed")
				}
				old, next = next, old
			}
		}
	})
	n := float64(done.Load())
	return []float64{n / time.Since(begun).Seconds(), float64((c.processorTime() - used).Microseconds()) / n}
}

// failover measures the time from killing the leader to the first successful put. It starts a put every 10 ms, because
// etcd loses those it forwards to a dead leader. The random election timeout dominates, so the second result excludes
// it.
func failover(c *cluster) []float64 {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	leader, _ := c.leader()
	client := c.connect(c.addresses...)
	for begun := time.Now(); time.Since(begun) < 500*time.Millisecond; {
		check(client.Put(ctx, "key", value))
	}
	c.timedOut.Store(nil)
	check(c.servers[leader].Process.Kill())
	begun := time.Now()
	for tick := time.Tick(10 * time.Millisecond); ctx.Err() == nil; {
		go func() {
			if client.Put(ctx, "key", value) == nil {
				cancel()
			}
		}()
		select {
		case <-tick:
		case <-ctx.Done():
		}
	}
	return []float64{float64(time.Since(begun).Milliseconds()), float64(time.Since(*c.timedOut.Load()).Milliseconds())}
}

// millionKeys writes 100 MB in scattered order, then overwrites half the keys.
func millionKeys(c *cluster) []float64 {
	const keys = 1_000_000
	_, before := c.leader()
	client := c.connect(c.addresses...)
	var next atomic.Int64
	slowest := make([]time.Duration, 64)
	parallel(len(slowest), func(ctx context.Context, i int) {
		for n := next.Add(1); n <= keys*3/2; n = next.Add(1) {
			key, begun := fmt.Sprintf("/users/%d/profile/settings", n*7919%keys), time.Now()
			check(client.Put(ctx, key, value[:100-len(key)]))
			slowest[i] = max(slowest[i], time.Since(begun))
		}
	})
	_, after := c.leader()
	return []float64{float64(after - before), float64(slices.Max(slowest).Milliseconds()), float64(c.peakMemory()) / 1e6}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
