package searchwork

import "runtime"

// Job runs a function in slices. Porcupine can't return in the middle of a search, so the function has a goroutine of
// its own. That goroutine only runs during [Job.Work], so it needs no locks.
//
// The caller may drop an unfinished Job. Its searches then give up, and its result is discarded.
type Job[T any] struct {
	pacer  *Pacer
	result *T
	done   bool
}

// Start returns a Job that will call work. work must pass the Pacer to its searches, and must not refer to the Job, or
// a dropped Job would never be freed.
func Start[T any](work func(*Pacer) T) *Job[T] {
	pacer := &Pacer{resume: make(chan int), paused: make(chan struct{})}
	result := new(T)
	go func() {
		defer close(pacer.paused)
		if pacer.awaitSlice() {
			*result = work(pacer)
		}
	}()

	job := &Job[T]{pacer: pacer, result: result}
	runtime.AddCleanup(job, func(resume chan int) { close(resume) }, pacer.resume)
	return job
}

// Work continues the function for about as long as the given number of events take. The result is valid once done is
// true.
func (j *Job[T]) Work(events int) (result T, done bool) {
	if !j.done {
		j.pacer.resume <- events
		_, isPaused := <-j.pacer.paused
		j.done = !isPaused
	}
	return *j.result, j.done
}
