package replay

import (
	"slices"
	"time"

	"raftarium/raft"
)

const (
	// samples is the number of first messages from one process to another that compare their clocks.
	samples = 64
	// maxLatency is the time of the fastest message above which the clocks count as different.
	maxLatency = int64(200 * time.Millisecond)
)

// lead compares the clock of a sender with that of a receiver.
type lead struct {
	messages int
	least    int64 // the sender's clock is ahead by at least this time
}

// add takes a sample, unless there are enough. Each time is on the clock of its own process.
func (l *lead) add(sent, received int64) {
	if l.messages == samples {
		return
	}
	if l.messages == 0 || sent-received > l.least {
		l.least = sent - received
	}
	l.messages++
}

// alignment is the state of alignClocks. All slices have one element for each file.
type alignment struct {
	files   []file
	leads   []map[int]lead // by the positions of the receiver and the sender
	aligned []bool         // the offset of the file is final
}

// alignClocks sets the end and the offset of each file, so that no early message arrives before it is
// sent, and the fastest one takes a plausible time. The files are in the order of servers and numbers.
//
// It aligns one file after the other with those that are done. Suppose that S1 has the offset 0, and
// sends its fastest message at 10 s. Then the time of arrival on the clock of S2 decides:
//
//	 7.0 s   before it is sent     S2 gets the offset 3 s
//	10.1 s   plausible             S2 keeps the offset 0
//	15.0 s   later than expected   S2 gets the offset -5 s
func alignClocks(files []file) {
	for i := range files {
		f := &files[i]
		f.skim(func(time int64, _ raft.ID, _ int64) { f.ends = time })
	}
	a := alignment{files: files, aligned: make([]bool, len(files))}
	for i := range files {
		a.leads = append(a.leads, measureLeads(&files[i], files))
	}

	for range files {
		i := a.next()
		files[i].offset = a.offset(i)
		a.aligned[i] = true
	}
}

// next returns the file to align next. It prefers one that has messages from an aligned file.
func (a *alignment) next() int {
	for i := range a.files {
		if !a.aligned[i] && len(a.lowerBounds(i)) > 0 {
			return i
		}
	}
	return slices.Index(a.aligned, false)
}

// lowerBounds returns the least offset that a file needs for each of its aligned senders.
func (a *alignment) lowerBounds(receiver int) (bounds []int64) {
	for sender, l := range a.leads[receiver] {
		if a.aligned[sender] {
			bounds = append(bounds, a.files[sender].offset+l.least)
		}
	}
	return bounds
}

// offset returns the inherited offset of a file if that fits its messages, and otherwise the least one that does.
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

// inheritedOffset returns the offset of an aligned file of the same server, or 0. A computer usually keeps its clock.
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

// measureLeads returns the leads of the processes that have sent messages to f, by their position in files.
func measureLeads(f *file, files []file) map[int]lead {
	leads := map[int]lead{}
	f.skim(func(received int64, from raft.ID, sent int64) {
		if from == raft.None {
			return
		}
		if sender, ok := findSender(files, from, sent); ok {
			l := leads[sender]
			l.add(sent, received)
			leads[sender] = l
		}
	})
	return leads
}

// findSender returns the position of the file of a server that covers a time. ok is false if there is
// none, or if there are several because a clock was set back.
func findSender(files []file, from raft.ID, sent int64) (position int, ok bool) {
	candidates := 0
	for i := range files {
		if f := &files[i]; f.Server == from && f.begins <= sent && sent <= f.ends {
			position = i
			candidates++
		}
	}
	return position, candidates == 1
}

func (f *file) skim(visit func(time int64, from raft.ID, sent int64)) {
	if p, err := f.open(); err == nil { // the merger reports an error
		defer p.Close()
		p.Skim(visit)
	}
}
