package cli

import (
	"io"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"weak"
)

// Most of a run's memory is its log, which stays in use. An early garbage collection or a heap that
// grows in small steps only costs time.
const (
	// ballast is the size of an allocation that is never touched, and therefore uses no physical
	// memory. While it is alive, the heap grows to a few times its size before the first garbage
	// collection.
	ballast = 64 << 20
	// room is the initial size of the heap of a WebAssembly program. There, each increase of the
	// memory makes the host collect its own garbage. Other systems use half of it.
	room = 256 << 20
	// patience is the GOGC value until the first collection after that. It is a percentage of 4
	// MiB, the minimum that the runtime assumes. The collection therefore starts at 192 MiB, before
	// the room is full.
	patience = 4800
)

// littleMemory is the memory limit below which there is no ballast, so that the heap grows in small
// steps.
const littleMemory = 1 << 30

// heapIsUsed reports that the process has had its ballast. A second one would get used memory, and
// clearing that costs more than the collections that it saves.
var heapIsUsed atomic.Bool

// ballasted delays garbage collections for as long as its result stays alive. Only the first call has
// this effect.
func ballasted() []byte {
	if lowestLimit().bytes < littleMemory || heapIsUsed.Swap(true) {
		return nil
	}
	b := make([]byte, ballast) // allocate this first, while memory is new: used memory would have to be cleared
	if runtime.GOOS == "js" {
		grow()
	} else {
		widen()
	}
	// This large allocation starts the collector. With a single thread, it would still run at the
	// end of the work, and until then each write of a pointer would cost several times as much.
	runtime.GC()
	return b
}

// spare is memory that is prepared for a run.
type spare struct {
	ballast []byte
	// canary detects the first collection, which frees its target. Only js uses it.
	canary  weak.Pointer[[4]*byte]
	patient bool
	percent int // the value of GOGC after the first collection
	tended  int
}

// spareMemory prepares the heap for a single run. The caller must keep the result alive and call
// restoreCollector until the run is over.
func spareMemory() *spare {
	if runtime.GOOS != "js" {
		return &spare{ballast: ballasted()}
	}
	// Run a single collection, which frees the room. The more often a function of the collector
	// runs, the sooner the host recompiles it, which takes processor time from the run. For the
	// same reason there is no ballast.
	percent := debug.SetGCPercent(-1)
	grow()
	runtime.GC()
	debug.SetGCPercent(patience)
	return &spare{canary: weak.Make(new([4]*byte)), patient: true, percent: percent}
}

// restoreCollector restores the normal frequency of collections after the first one. Call it regularly.
func (s *spare) restoreCollector() {
	s.tended++
	if s.patient && s.tended%16 == 0 && s.canary.Value() == nil {
		s.patient = false
		debug.SetGCPercent(s.percent)
	}
}

// widen is grow for systems that allocate memory page by page. It requests large pages, because the
// first access to a small page costs more than filling it.
//
//go:noinline
func widen() {
	b := make([]byte, room/2)
	adviseLargePages(b)
	runtime.KeepAlive(b)
}

// grow increases the heap. The new memory is free after the next collection.
//
//go:noinline
func grow() { runtime.KeepAlive(make([]byte, room)) }

// frugalReader makes garbage collections frequent once its input is large. Otherwise the garbage
// of the parser would grow to several times the size of the file.
type frugalReader struct {
	io.Reader
	bytes   int
	frugal  bool
	percent int // the value of GOGC before
}

func (r *frugalReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if r.bytes += n; r.bytes >= 1<<20 && !r.frugal {
		r.frugal, r.percent = true, debug.SetGCPercent(40)
	}
	return n, err
}

// done restores the frequency of collections.
func (r *frugalReader) done() {
	if r.frugal {
		debug.SetGCPercent(r.percent)
	}
}
