package worker

import (
	"bytes"
	"os"
	"runtime"
	"runtime/metrics"
	"sync"
)

// Endless recursion usually reaches the memory limit long before Go reports a stack overflow. By then it's too late to
// take a stack trace, which would have to wait while the runtime doubles the stack once more. So the trace is taken as
// soon as the stacks become deep, and kept in case they still are at the limit.

// deepStacks is the size of all stacks, in bytes, that takes tens of thousands of nested calls.
const deepStacks = 4 << 20

// DeepStackHeading precedes the trace that [PrintDeepStack] prints. It looks like the start of a crash report, so that
// the supervisor doesn't take it for the student's output.
const DeepStackHeading = "fatal error: deep recursion at the memory limit\n"

// stackWatch keeps a trace of the goroutine with a deep stack.
type stackWatch struct {
	mu     sync.Mutex
	size   [1]metrics.Sample
	isDeep bool
	trace  []byte // part of buffer; empty unless isDeep
	buffer [256 << 10]byte
}

var stacks stackWatch

// update takes a trace if the stacks have become deep. It doesn't allocate. The caller holds w.mu.
func (w *stackWatch) update() {
	w.size[0].Name = "/memory/classes/heap/stacks:bytes"
	metrics.Read(w.size[:])
	wasDeep := w.isDeep
	w.isDeep = w.size[0].Value.Uint64() >= deepStacks
	switch {
	case !w.isDeep:
		w.trace = nil
	case !wasDeep:
		w.trace = deepTrace(w.buffer[:runtime.Stack(w.buffer[:], true)])
	}
}

// deepTrace returns the first goroutine in dump that has too many frames to list, or nil.
func deepTrace(dump []byte) []byte {
	for len(dump) > 0 {
		var trace []byte
		trace, dump, _ = bytes.Cut(dump, []byte("\n\n"))
		if bytes.Contains(trace, []byte(" frames elided...")) {
			return trace
		}
	}
	return nil
}

func watchStacks() {
	stacks.mu.Lock()
	defer stacks.mu.Unlock()
	stacks.update()
}

// PrintDeepStack writes a deep goroutine's trace to standard error, if there is one. Call it just before exiting at the
// memory limit. It doesn't allocate.
func PrintDeepStack() {
	stacks.mu.Lock() // never unlocked, so that nobody starts a second trace while the process exits
	stacks.update()
	if len(stacks.trace) > 0 {
		_, _ = os.Stderr.WriteString(DeepStackHeading) // the trace only improves the explanation
		_, _ = os.Stderr.Write(stacks.trace)
	}
}
