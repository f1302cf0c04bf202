// Package turn makes a program in a testing/synctest bubble deterministic. The Go runtime preempts goroutines in real
// time, and randomizes select cases, simultaneous timers and map iteration. Package build replaces these operations
// with the ones here, which derive each choice from a seed. Every resulting order is one that the language allows.
//
// Goroutines take turns. Each draws a ticket before it blocks, and on waking waits until [Run] calls that ticket. Only
// one goroutine runs at a time, so the tickets, and hence the order, are the same in every run.
//
// Outside the bubble, the operations work without turns. raftarium itself doesn't link this package.
package turn

import (
	"cmp"
	"reflect"
	"slices"
	"sync/atomic"
	"testing/synctest"
	"time"
)

// ticket orders the goroutines that wake during one turn. It is 0 outside the bubble.
type ticket uint64

// waiter is a runnable goroutine. It blocks sending on resume until Run receives.
type waiter struct {
	ticket ticket
	resume chan struct{}
}

// A turn must not count as synchronization, or it would mask all data races. Goroutines therefore share only channels
// and atomics here, and use them between hide and show.
var (
	arrivals        chan waiter
	tickets, random atomic.Uint64
	doubt           atomic.Value
)

// Only the caller of Run and Idle uses these lists.
var woken, queue []waiter

// Start initializes the scheduler. The caller has the first turn, and must start a goroutine that calls Run and Idle.
func Start(seed uint64) {
	arrivals, woken, queue = make(chan waiter, 256), nil, nil
	random.Store(seed)
}

// inBubble detects a bubble by its clock, which has no monotonic reading for Round to strip.
func inBubble() bool {
	t := time.Now()
	return t == t.Round(0)
}

func newTicket() ticket {
	if !inBubble() {
		return 0
	}
	hide()
	defer show()
	return ticket(tickets.Add(1))
}

// await blocks until it is the ticket's turn.
func (t ticket) await() {
	if t == 0 {
		return
	}
	w := waiter{t, make(chan struct{})}
	hide()
	arrivals <- w
	w.resume <- struct{}{}
	show()
}

// Run hands out turns until all other goroutines are blocked.
func Run() {
	hide()
	defer show()
	for first := true; ; first = false {
		synctest.Wait()
		for len(arrivals) > 0 {
			woken = append(woken, <-arrivals)
		}
		slices.SortFunc(woken, func(a, b waiter) int { return cmp.Compare(a.ticket, b.ticket) })
		if first { // simultaneous timers may fire in any order
			shuffle(woken)
		}
		var next waiter
		switch last := len(woken) - 1; {
		case last >= 0: // as in the runtime, the newest goroutine jumps the queue
			next, queue, woken = woken[last], append(queue, woken[:last]...), woken[:0]
		case len(queue) > 0:
			next, queue = queue[0], queue[1:]
		default:
			return
		}
		<-next.resume
	}
}

// Idle lets virtual time pass until a goroutine wakes or either channel is ready.
func Idle(alarm <-chan time.Time, kick <-chan struct{}) {
	hide()
	defer show()
	select {
	case w := <-arrivals:
		woken = append(woken, w)
	case <-alarm:
	case <-kick:
	}
}

// Go wraps a go statement's function so that the new goroutine waits for its turn.
func Go[F any](f F) F {
	t := newTicket()
	if plain, ok := any(f).(func()); ok {
		return any(func() {
			defer watchForPanic()
			t.await()
			plain()
		}).(F)
	}
	v := reflect.ValueOf(f)
	return reflect.MakeFunc(v.Type(), func(args []reflect.Value) []reflect.Value {
		defer watchForPanic()
		t.await()
		if v.Type().IsVariadic() {
			return v.CallSlice(args)
		}
		return v.Call(args)
	}).Interface().(F)
}

// Go1 is Go for one parameter. It avoids reflection, which slows down later stack walks.
func Go1[A any](f func(A)) func(A) {
	t := newTicket()
	return func(a A) {
		defer watchForPanic()
		t.await()
		f(a)
	}
}

// Go2 is Go1 for two parameters.
func Go2[A, B any](f func(A, B)) func(A, B) {
	t := newTicket()
	return func(a A, b B) {
		defer watchForPanic()
		t.await()
		f(a, b)
	}
}

// Go3 is Go1 for three parameters.
func Go3[A, B, C any](f func(A, B, C)) func(A, B, C) {
	t := newTicket()
	return func(a A, b B, c C) {
		defer watchForPanic()
		t.await()
		f(a, b, c)
	}
}

// Gosched replaces runtime.Gosched. It sleeps for a nanosecond, so that all other runnable goroutines run first.
func Gosched() { Sleep(time.Nanosecond) }

// Doubt records why the run may not be repeatable. The first reason wins.
func Doubt(reason string) { doubt.CompareAndSwap(nil, reason) }

// Doubted returns the reason passed to Doubt, or "".
func Doubted() string {
	reason, _ := doubt.Load().(string)
	return reason
}
