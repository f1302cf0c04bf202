package turn

import (
	"sync"
	"sync/atomic"
	"time"
)

// Sleep replaces time.Sleep.
func Sleep(d time.Duration) {
	if d > 0 {
		defer newTicket().await()
		time.Sleep(d)
	}
}

// expiries counts the timers and ticks that have fired.
var expiries atomic.Int64

// Lateness returns what to add to the virtual time before a program sees it: a nanosecond for each expiry so far. A real
// timer fires a little late, and code relies on time.Now().After(deadline) afterwards. Delaying the timer itself would
// change the order of events.
func Lateness() time.Duration {
	hide()
	defer show()
	return time.Duration(expiries.Load())
}

// Timer replaces time.Timer. It fires in a turn of its own.
type Timer struct {
	C <-chan time.Time
	*alarm
}

// Ticker replaces time.Ticker.
type Ticker struct {
	C     <-chan time.Time
	alarm *alarm
}

// alarm implements Timer and Ticker. On expiry, it calls f or sends on ch.
type alarm struct {
	f  func()
	ch chan time.Time

	mu      sync.Mutex
	pending *time.Timer
	version int // bumped by Stop, to cancel an expired timer that's awaiting its turn
	period  time.Duration
}

// dormant maps a suspended ticker's channel to a function that resumes it. A ticker with an unread tick is suspended
// until the next receive, because programs leave thousands running.
var dormant sync.Map

func resumeTicker(ch any) {
	if _, ok := ch.(<-chan time.Time); ok {
		if resume, ok := dormant.LoadAndDelete(ch); ok {
			resume.(func())()
		}
	}
}

// arm starts the timer. The caller holds mu.
func (a *alarm) arm(d time.Duration) {
	t, version := newTicket(), a.version
	a.pending = time.AfterFunc(d, func() {
		defer watchForPanic()
		t.await()
		if a.expire(version) && a.f != nil {
			a.f()
		}
	})
}

// expire sends the time on ch, if any, and rearms or suspends a ticker. It does nothing and returns false if the alarm
// has been stopped since the given version.
func (a *alarm) expire(version int) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if version != a.version {
		return false
	}
	a.pending = nil
	hide()
	expiries.Add(1)
	show()
	now := time.Now()
	select {
	case a.ch <- now.Add(Lateness()):
		if a.period > 0 {
			a.arm(a.period)
		}
	default:
		if a.period > 0 {
			dormant.Store((<-chan time.Time)(a.ch), func() { a.resume(version, now) })
		}
	}
	return true
}

func (a *alarm) resume(version int, lastTick time.Time) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if version == a.version {
		a.arm(a.period - time.Since(lastTick)%a.period)
	}
}

// Stop replaces [time.Timer.Stop]. As in Go 1.23 and later, it discards an unreceived value.
func (a *alarm) Stop() (active bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if active = a.pending != nil; active {
		a.pending.Stop()
	}
	a.pending, a.version = nil, a.version+1
	select {
	case <-a.ch:
		return true
	default:
		return active
	}
}

// Reset replaces [time.Timer.Reset].
func (a *alarm) Reset(d time.Duration) bool { return a.set(d, 0) }

func (a *alarm) set(d, period time.Duration) (active bool) {
	active = a.Stop()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.period = period
	if d <= 0 && a.ch != nil {
		a.ch <- time.Now().Add(Lateness())
	} else {
		a.arm(d)
	}
	return active
}

// NewTimer replaces time.NewTimer.
func NewTimer(d time.Duration) *Timer {
	a := &alarm{ch: make(chan time.Time, 1)}
	a.Reset(d)
	return &Timer{a.ch, a}
}

// After replaces time.After.
func After(d time.Duration) <-chan time.Time { return NewTimer(d).C }

// AfterFunc replaces time.AfterFunc.
func AfterFunc(d time.Duration, f func()) *Timer {
	a := &alarm{f: f}
	a.Reset(d)
	return &Timer{nil, a}
}

// NewTicker replaces time.NewTicker.
func NewTicker(d time.Duration) *Ticker {
	a := &alarm{ch: make(chan time.Time, 1)}
	t := &Ticker{a.ch, a}
	t.Reset(d)
	return t
}

// Tick replaces time.Tick.
func Tick(d time.Duration) <-chan time.Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

// Reset replaces [time.Ticker.Reset].
func (t *Ticker) Reset(d time.Duration) {
	if d <= 0 {
		panic("non-positive interval for a Ticker")
	}
	t.alarm.set(d, d)
}

// Stop replaces [time.Ticker.Stop].
func (t *Ticker) Stop() {
	if t.alarm != nil {
		t.alarm.Stop()
	}
}
