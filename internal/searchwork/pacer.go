package searchwork

// Pacer counts the work of searches, and pauses them if it belongs to a [Job]. The zero Pacer only counts, and a nil
// Pacer does neither.
type Pacer struct {
	resume chan int      // carries each slice's length in events; closed once the Job is dropped
	paused chan struct{} // signals the end of a slice; closed once the function has returned

	events  int  // the length of the current slice
	steps   int  // the steps so far in that slice
	dropped bool // nobody is waiting for the result
	spent   int  // the steps in all slices
}

// Spend records work that is equivalent to the given number of Porcupine's steps, and blocks if that ends the slice. If
// it returns false, the search should give up.
func (p *Pacer) Spend(steps int) (goOn bool) {
	totalSteps.Add(int64(steps))
	if p == nil {
		return true
	}
	p.spent += steps
	if p.resume == nil {
		return true
	}
	if p.dropped {
		return false
	}

	p.steps += steps
	if p.steps/stepsPerEvent < p.events {
		return true
	}
	p.paused <- struct{}{}
	return p.awaitSlice()
}

// Work returns the number of events that take about as long as all the steps so far.
func (p *Pacer) Work() int { return p.spent / stepsPerEvent }

// awaitSlice blocks until the next slice begins. It returns false if the Job was dropped instead.
func (p *Pacer) awaitSlice() bool {
	events, resumed := <-p.resume
	p.events = events
	p.steps = 0
	p.dropped = !resumed
	return resumed
}
