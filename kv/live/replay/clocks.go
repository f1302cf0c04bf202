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

// alignClocks sets the offset of each file, so that no early message arrives before it is sent,
// and the fastest one takes a plausible time. The files are in the order of servers and numbers.
func alignClocks(files []file) {
	for i := range files {
		f := &files[i]
		f.skim(func(time int64, _ raft.ID, _ int64) { f.ends = time })
	}
	leads := make([]map[int]lead, len(files)) // by receiver and sender
	for i := range files {
		leads[i] = measureLeads(&files[i], files)
	}
	aligned := make([]bool, len(files))
	for range files {
		next, bounds := slices.Index(aligned, false), []int64(nil)
		for i := next; i < len(files) && bounds == nil; i++ {
			for sender, l := range leads[i] {
				if !aligned[i] && aligned[sender] {
					next, bounds = i, append(bounds, files[sender].offset+l.least)
				}
			}
		}
		f := &files[next]
		for i := range files {
			if aligned[i] && files[i].Server == f.Server { // a computer usually keeps its clock
				f.offset = files[i].offset
				if i >= next-1 {
					break
				}
			}
		}
		if bounds != nil {
			if least := slices.Max(bounds); f.offset < least || f.offset > least+maxLatency {
				f.offset = least
			}
		}
		aligned[next] = true
	}
}

// measureLeads returns the leads of the processes that have sent messages to f, by their position
// in files. It omits a message that two processes could have sent, after a clock was set back.
func measureLeads(f *file, files []file) map[int]lead {
	leads := map[int]lead{}
	f.skim(func(time int64, from raft.ID, sent int64) {
		if from == raft.None {
			return
		}
		sender, candidates := 0, 0
		for i := range files {
			if s := &files[i]; s.Server == from && s.begins <= sent && sent <= s.ends {
				sender, candidates = i, candidates+1
			}
		}
		if l := leads[sender]; candidates == 1 && l.messages < samples {
			if l.messages == 0 || sent-time > l.least {
				l.least = sent - time
			}
			l.messages++
			leads[sender] = l
		}
	})
	return leads
}

func (f *file) skim(visit func(time int64, from raft.ID, sent int64)) {
	if p, err := f.open(); err == nil { // the merger reports an error
		defer p.Close()
		p.Skim(visit)
	}
}
