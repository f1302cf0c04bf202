//go:build slow

package paint

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
)

// BenchmarkFirstRun runs BenchmarkService as WebAssembly, each time in a new process of Node.js,
// which has compiled nothing yet. It reports the median of each figure. Use -benchtime 5x.
//
// The clocks differ most in the first frame. Up to four other threads of Node.js optimise code beside
// it, and a frame does not wait for them unless they take its core. The last case shows their share:
// it counts all threads, with the optimiser switched off.
func BenchmarkFirstRun(b *testing.B) {
	program := filepath.Join(b.TempDir(), "paint.wasm")
	goCommand(b, "test", "-c", "-tags=slow", "-vet=off", "-o", program, ".")
	starter := filepath.Join(goCommand(b, "env", "GOROOT"), "lib", "wasm", "wasm_exec_node.js")
	for _, clock := range []struct {
		name  string
		flags []string
	}{
		{"main-thread", []string{"-r", "./testdata/mainthread.cjs"}},
		{"real-time", []string{"-r", "./testdata/realtime.cjs"}},
		{"all-threads", nil},
		{"no-optimiser", []string{"--liftoff", "--no-wasm-tier-up", "--no-wasm-dynamic-tiering"}},
	} {
		b.Run(clock.name, func(b *testing.B) {
			args := slices.Concat(clock.flags, []string{"-r", "./testdata/node.cjs", starter, program},
				[]string{"-test.run=none", "-test.bench=Service", "-test.benchtime=1x"})
			figures := map[string][]float64{}
			for b.Loop() {
				node := exec.CommandContext(b.Context(), "node", args...)
				node.Env = []string{} // the program has little room for variables, and must not see DISPLAY
				for unit, value := range milliseconds(b, output(b, node)) {
					figures[unit] = append(figures[unit], value)
				}
			}
			for unit, values := range figures {
				slices.Sort(values)
				b.ReportMetric(values[len(values)/2], unit)
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}

// goCommand runs the go command for WebAssembly, and returns its output.
func goCommand(b *testing.B, args ...string) string {
	b.Helper()
	cmd, err := gotool.Command(b.Context(), ".", []string{"GOOS=js", "GOARCH=wasm"}, args...)
	if err != nil {
		b.Fatalf("preparing the go command %q: %v", args, err)
	}
	return output(b, cmd)
}

func output(b *testing.B, cmd *exec.Cmd) string {
	b.Helper()
	var problems strings.Builder
	cmd.Stderr = &problems
	out, err := cmd.Output()
	if err != nil {
		b.Fatalf("running %v: %v\n%s%s", cmd, err, out, &problems)
	}
	return strings.TrimSpace(string(out))
}

// milliseconds returns the times in the output of a benchmark, by their units. In Go's format for
// benchmarks, each value stands before its unit.
func milliseconds(b *testing.B, out string) map[string]float64 {
	b.Helper()
	times := map[string]float64{}
	fields := strings.Fields(out)
	for i := 1; i < len(fields); i++ {
		value, err := strconv.ParseFloat(fields[i-1], 64)
		if err == nil && strings.HasSuffix(fields[i], "-ms") {
			times[fields[i]] = value
		}
	}
	if len(times) == 0 {
		b.Fatalf("BenchmarkService under Node.js reports no times, want metrics whose units end in -ms:\n%s", out)
	}
	return times
}
