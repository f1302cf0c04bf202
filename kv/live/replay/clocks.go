package replay

import (
	"slices"
	"time"

	"raftarium/raft"
)

const (
	// maxSamples is how many initial messages from one process to another are used to compare their clocks.
	maxSamples = 64
	// If even the fastest message seems to take longer than maxLatency, the clocks are assumed to differ.
	maxLatency = int64(200 * time.Millisecond)
)

// skew estimates how far a sender's clock is ahead of a receiver's.
type skew struct {
	messages int
	atLeast  int64 // lower bound, in nanoseconds
}

// add records a sample, up to maxSamples. sent is on the sender's clock, and received on the receiver's.
func (s *skew) add(sent, received int64) {
	if s.messages == maxSamples {
		return
	}
	if s.messages == 0 || sent-received > s.atLeast {
		s.atLeast = sent - received
	}
	s.messages++
}

// alignment holds alignClocks's state. Its slices are parallel to files.
type alignment struct {
	files   []file
	skews   []map[int]skew // skews[receiver][sender]
	aligned []bool         // the file's offset is final
}

// alignClocks sets each file's end time and clock offset, so that no sampled message arrives before it was sent and the
// fastest has a plausible latency. files must be sorted by server and number.
//
// Each file in turn is aligned with those already done. If S1 has offset 0 and sends its fastest message at 10 s, the
// arrival time on S2's clock determines S2's offset:
//
//	 7.0 s   before it was sent    offset 3 s
//	10.1 s   plausible             offset stays 0
//	15.0 s   later than expected   offset -5 s
func alignClocks(files []file) {
	for i := range files {
		f := &files[i]
		f.skim(func(time int64, _ raft.ID, _ int64) { f.endTime = time })
	}
	a := alignment{files: files, aligned: make([]bool, len(files))}
	for i := range files {
		a.skews = append(a.skews, measureSkews(&files[i], files))
	}

	for range files {
		i := a.next()
		files[i].offset = a.offset(i)
		a.aligned[i] = true
	}
}

// next picks the next file to align, preferring one that received messages from an aligned file.
func (a *alignment) next() int {
	for i := range a.files {
		if !a.aligned[i] && len(a.lowerBounds(i)) > 0 {
			return i
		}
	}
	return slices.Index(a.aligned, false)
}

// lowerBounds returns the minimum offset that each aligned sender implies for receiver.
func (a *alignment) lowerBounds(receiver int) (bounds []int64) {
	for sender, s := range a.skews[receiver] {
		if a.aligned[sender] {
			bounds = append(bounds, a.files[sender].offset+s.atLeast)
		}
	}
	return bounds
}

// offset returns file i's inherited offset if that is consistent with its messages, or else the smallest offset that
// is.
func (a *alignment) offset(i int) int64 {
	inherited := a.inheritedOffset(i)
	bounds := a.lowerBounds(i)
	if len(bounds) == 0 {
		return inherited
	}
	least := slices.Max(bounds)
	if inherited < least || inherited > least+maxLatency {
		return least
	}
	return inherited
}

// inheritedOffset returns the offset of another aligned file from the same server, or 0. A restart rarely changes the
// clock.
func (a *alignment) inheritedOffset(i int) int64 {
	usable := func(k int) bool { return a.aligned[k] && a.files[k].Server == a.files[i].Server }
	for k := max(i-1, 0); k < len(a.files); k++ { // the previous file, or else the nearest later one
		if usable(k) {
			return a.files[k].offset
		}
	}
	for k := i - 2; k >= 0; k-- { // the nearest earlier one
		if usable(k) {
			return a.files[k].offset
		}
	}
	return 0
}

// measureSkews returns the skew of each process that sent messages to f, keyed by its index in files.
func measureSkews(f *file, files []file) map[int]skew {
	skews := map[int]skew{}
	f.skim(func(received int64, from raft.ID, sent int64) {
		if from == raft.None {
			return
		}
		if sender, ok := findSender(files, from, sent); ok {
			s := skews[sender]
			s.add(sent, received)
			skews[sender] = s
		}
	})
	return skews
}

// findSender returns the index of the sender's file that covers the given send time. ok is false if there is none, or
// if a clock was set back and several match.
func findSender(files []file, from raft.ID, sent int64) (index int, ok bool) {
	candidates := 0
	for i := range files {
		if f := &files[i]; f.Server == from && f.startTime <= sent && sent <= f.endTime {
			index = i
			candidates++
		}
	}
	return index, candidates == 1
}

func (f *file) skim(visit func(time int64, from raft.ID, sent int64)) {
	if p, err := f.open(); err == nil { // the merger reports any error later
		defer p.Close()
		p.Skim(visit)
	}
}
