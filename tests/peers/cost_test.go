//go:build unix || js

package peers

import (
	"bufio"
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
)

var (
	limit    = flag.Float64("limit", 0.5, "the highest allowed cost of a commit, as a multiple of etcd's")
	batched  = flag.Float64("batched", 0.9, "the same for commands that come in one message")
	slack    = flag.Float64("slack", 1.2, "the highest allowed ratio, as a multiple of the recorded one")
	recorded = flag.String("recorded", "ratios.txt", "the file of recorded ratios")
	turns    = flag.String("turns", "", "take turns at these comparisons only, and print what they took: for the test's own processes")
	control  = flag.String("control", "", "this test's program, built with the Raft of a release; it shows the ratios to expect on this machine")
	record   = flag.Bool("record", false, "write the ratios of this run into that file")
)

const (
	// mostAllocs is the maximum number of allocations per commit for commands that arrive one at a
	// time.
	mostAllocs = 4
	// again is the number of raftarium's turns for each turn of etcd.
	again = 3
)

// TestCostBesideEtcd prints the cost of a commit. It fails if the cost is too high relative to
// etcd, or a fifth higher than the recorded one. There are no records for wasm, because only the
// elapsed time is available there.
func TestCostBesideEtcd(t *testing.T) {
	// With several processors, the garbage collector would use additional processor time while it
	// waits, without a benefit.
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	if *turns != "" {
		for _, name := range strings.Split(*turns, ",") {
			for _, turn := range takeTurns(t, name) {
				fmt.Println(turnPrefix, turn)
			}
		}
		return
	}
	was, err := readRatios(*recorded)
	if err != nil && !*record {
		t.Fatalf("reading the recorded ratios: %v", err)
	}
	all, controls := map[string]*comparison{}, map[string]*comparison{}
	reference := func(name string) float64 { return all[name].reference(was[name], controls[name]) }
	var unsure []string
	for name := range contests {
		all[name], controls[name] = &comparison{}, &comparison{}
		unsure = append(unsure, name)
	}
	slices.Sort(unsure)
	names := slices.Clone(unsure)
	passes := func(name string) bool {
		keepsRecord := !toldApart || all[name].best() <= reference(name)**slack
		return !*record && all[name].ratio() <= most(name) && keepsRecord
	}
	for try := 0; try < tries && len(unsure) > 0; try++ {
		for _, turn := range take(t, os.Args[0], unsure) {
			all[turn.name].add(turn)
		}
		// The released code can only raise the reference, so a comparison that passes does not need it.
		unsure = slices.DeleteFunc(unsure, passes)
		if *control != "" && toldApart && len(unsure) > 0 {
			for _, turn := range take(t, *control, unsure) {
				controls[turn.name].add(turn)
			}
		}
		unsure = slices.DeleteFunc(unsure, passes)
	}
	is := map[string]float64{}
	var table strings.Builder
	fmt.Fprintf(&table, "\n%-26s %34s %34s %7s %9s %9s\n", "servers, bytes, shape", "raftarium", "etcd", "ratio", "of bests", "reference")
	for _, name := range names {
		c := all[name]
		is[name] = c.best()
		us, them := c.us[len(c.us)/2], c.them[len(c.them)/2]
		_, known := was[name]
		old := reference(name)
		fmt.Fprintf(&table, "%-26s %s %s %7.2f %9.3f %9.3f\n", name, us, them, c.ratio(), c.best(), old)
		label := fmt.Sprintf("%d servers, %d-byte commands, %s", contests[name].size, contests[name].bytes, contests[name].shape.name)
		if c.ratio() > most(name) {
			t.Errorf("%s: a commit costs %.2f times etcd's processor time, over the limit of %.2f", label, c.ratio(), most(name))
		}
		if us.allocs > mostAllocs && contests[name].shape.each == 1 {
			t.Errorf("%s: a commit takes %.1f allocations, over the limit of %d", label, us.allocs, mostAllocs)
		}
		switch {
		case *record, !toldApart:
		case !known:
			t.Errorf("%s: no ratio is recorded in %s; run `go test -run TestCost -record .`", label, *recorded)
		case c.best() > old**slack:
			t.Errorf("%s: a commit costs %.4f times etcd's processor time, want at most %.4f (%.2f times the reference %.4f)", label, c.best(), old**slack, *slack, old)
		}
	}
	t.Log(table.String())
	if *record && toldApart {
		if err := writeRatios(*recorded, is); err != nil {
			t.Fatalf("recording the ratios: %v", err)
		}
	}
}

// contest contains the parameters of one comparison.
type contest struct {
	size, bytes int
	shape       shape
}

// contests contains all comparisons by name: "3 16 64-in-flight".
var contests = func() map[string]contest {
	all := map[string]contest{}
	for _, size := range []int{3, 5} {
		for _, bytes := range []int{16, 256} {
			for _, s := range shapes {
				all[fmt.Sprintf("%d %d %s", size, bytes, strings.ReplaceAll(s.name, " ", "-"))] = contest{size, bytes, s}
			}
		}
	}
	return all
}()

// most returns the limit for the median of the ratio.
func most(name string) float64 {
	if contests[name].shape.each > 1 {
		return *batched
	}
	return *limit
}

// cost is the cost of a commit: processor time in ns, allocations and messages.
type cost struct{ time, allocs, messages float64 }

func (c cost) String() string {
	return fmt.Sprintf("%9.0f ns %6.2f al. %5.2f msg.", c.time, c.allocs, c.messages)
}

// turn contains the results of a turn of raftarium and of the following turn of etcd.
type turn struct {
	name     string
	us, them cost
}

// turnPrefix is the prefix of the lines in which a process reports its turns.
const turnPrefix = "turn:"

func (t turn) String() string {
	return fmt.Sprint(t.us.time, t.us.allocs, t.us.messages, t.them.time, t.them.allocs, t.them.messages, " ", t.name)
}

// parseTurn parses the output of String.
func parseTurn(line string) (turn, error) {
	var t turn
	var size, bytes int
	var shape string
	_, err := fmt.Sscan(line, &t.us.time, &t.us.allocs, &t.us.messages, &t.them.time, &t.them.allocs, &t.them.messages, &size, &bytes, &shape)
	t.name = fmt.Sprintf("%d %d %s", size, bytes, shape)
	return t, err
}

// takeTurns alternates between the contenders, so that other load on the machine affects both.
func takeTurns(t *testing.T, name string) []turn {
	c, ok := contests[name]
	if !ok {
		t.Fatalf("-turns names the unknown comparison %q", name)
	}
	us := &runner{contender: ours, size: c.size, bytes: c.bytes}
	them := &runner{contender: etcd, size: c.size, bytes: c.bytes}
	var all []turn
	for range pairs {
		one := turn{name, us.measure(t, c.shape), them.measure(t, c.shape)}
		for range again { // raftarium's turns are short, and therefore more sensitive to disturbances
			if next := us.measure(t, c.shape); next.time < one.us.time {
				one.us = next
			}
		}
		all = append(all, one)
	}
	return all
}

// comparison contains the results of all turns, sorted by time.
type comparison struct {
	us, them []cost
	ratios   []float64 // the ratio of each turn to the following turn of etcd
}

func (c *comparison) add(t turn) {
	insert := func(list []cost, one cost) []cost {
		i, _ := slices.BinarySearchFunc(list, one, func(a, b cost) int { return cmp.Compare(a.time, b.time) })
		return slices.Insert(list, i, one)
	}
	c.us, c.them = insert(c.us, t.us), insert(c.them, t.them)
	c.ratios = append(c.ratios, t.us.time/t.them.time)
	slices.Sort(c.ratios)
}

// ratio returns the median of the ratios. best returns the ratio of the fastest turns of all
// processes, which are the least disturbed by other load and by the placement of code and memory.
func (c *comparison) ratio() float64 { return c.ratios[len(c.ratios)/2] }
func (c *comparison) best() float64  { return c.us[0].time / c.them[0].time }

// reference returns the value that best should have. Ratios depend on the processor and its other
// users, so the released code in control replaces the recorded ratio if it exceeds that here.
//
// Both versions are divided by the same turn of etcd. Its fastest turn can differ by half between
// two processes, and two divisors would report that difference as a regression.
func (c *comparison) reference(recorded float64, control *comparison) float64 {
	if len(control.us) == 0 {
		return recorded
	}
	return max(recorded, control.us[0].time/c.them[0].time)
}

// measure commits the commands of a turn on a new cluster. The result includes the garbage
// collection.
func (r *runner) measure(t *testing.T, s shape) cost {
	r.renew(t)
	r.run(t, s)
	runtime.GC()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	start, sent := processorTime(t), r.cluster.messages()
	commits := s.commits / shorter
	for done := 0; done < commits; done += s.events * s.each {
		r.run(t, s)
	}
	used := processorTime(t) - start
	runtime.ReadMemStats(&after)
	sent = r.cluster.messages() - sent
	r.cluster = nil // otherwise the collector would scan it in the next turn
	return cost{
		time:     float64(used.Nanoseconds()) / float64(commits),
		messages: float64(sent) / float64(commits),
		allocs:   float64(after.Mallocs-before.Mallocs) / float64(commits),
	}
}

// readRatios parses lines such as "3 16 64-in-flight 0.06".
func readRatios(file string) (map[string]float64, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	ratios := map[string]float64{}
	lines := bufio.NewScanner(bytes.NewReader(text))
	for n := 1; lines.Scan(); n++ {
		if strings.HasPrefix(lines.Text(), "#") {
			continue
		}
		var shape string
		var size, bytes int
		var ratio float64
		if _, err := fmt.Sscan(lines.Text(), &size, &bytes, &shape, &ratio); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", file, n, err)
		}
		ratios[fmt.Sprintf("%d %d %s", size, bytes, shape)] = ratio
	}
	return ratios, lines.Err()
}

func writeRatios(file string, ratios map[string]float64) error {
	var lines []string
	for name, ratio := range ratios {
		lines = append(lines, fmt.Sprintf("%s %.4f", name, ratio))
	}
	slices.Sort(lines)
	text := "# Processor time of a commit, as a multiple of that of etcd-io/raft: servers,\n" +
		"# bytes of a command, how they come, ratio of the best turns. Made by go test -run TestCost -record .\n" +
		strings.Join(lines, "\n") + "\n"
	return os.WriteFile(file, []byte(text), 0o644)
}
