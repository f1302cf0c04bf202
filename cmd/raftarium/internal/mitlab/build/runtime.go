package build

import (
	"os"
	"path/filepath"
	"strings"
)

// The Go runtime makes random choices that no seed controls: among the ready cases of a select,
// among timers of one instant, and in the order of maps. It also preempts goroutines by real time.
// These edits of the test program's runtime make each choice a function of virtual time. Every
// resulting order is one that the language allows.
var runtimeEdits = []struct{ file, old, new string }{
	{"select.go", "cheaprandn(uint32(norder + 1))", "uint32(bubbleRand(0) % uint64(norder+1))"},
	{"time.go", "t.rand = cheaprand()", "t.rand = uint32(bubbleRand(1))"},
	{"rand.go", "globalRand.state.Init(*seed)", "globalRand.state.Init([32]byte{1})"},
	{"rand.go", "func rand() uint64 {", "func rand() uint64 { if getg().bubble != nil { return bubbleRand(2) }"},
	{"rand.go", "var readRandomFailed bool", "var readRandomFailed bool\n" + bubbleRand},
	{"proc.go", "const forcePreemptNS = 10 *", "const forcePreemptNS = 1000 *"},
	{"proc.go", "const randomizeScheduler = raceenabled", "const randomizeScheduler = false"},
	// A goroutine outside the bubble must not displace the one that runs next.
	{"proc.go", "func runqput(pp *p, gp *g, next bool) {", "func runqput(pp *p, gp *g, next bool) { next = next && gp.bubble != nil"},
}

const bubbleRand = `
var bubbleDraws [3]struct{ now, count uint64 }

//go:nosplit
func bubbleRand(use int) uint64 {
	b := getg().bubble
	if b == nil {
		if use == 1 {
			return 0
		}
		return uint64(cheaprand())
	}
	d := &bubbleDraws[use]
	if d.now != uint64(b.now) {
		d.now, d.count = uint64(b.now), 0
	}
	d.count++
	x := d.now + d.count*0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
`

// repeatableRuntime returns the edited files of the runtime. It returns nil for a version of Go
// that the edits were not tested with or do not fit, and for a toolchain in the module cache, where
// the go command allows no overlay.
func (c *toolchain) repeatableRuntime() map[string]string {
	if c.inModuleCache() || c.release() != leastGo {
		return nil
	}
	files := map[string]string{}
	for _, e := range runtimeEdits {
		name := filepath.Join(c.GOROOT, "src", "runtime", e.file)
		if files[name] == "" {
			text, err := os.ReadFile(name)
			if err != nil {
				return nil
			}
			files[name] = string(text)
		}
		if strings.Count(files[name], e.old) != 1 {
			return nil
		}
		files[name] = strings.Replace(files[name], e.old, e.new, 1)
	}
	return files
}
