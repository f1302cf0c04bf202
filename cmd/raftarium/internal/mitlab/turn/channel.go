package turn

import "reflect"

// Send returns a function that sends on ch. Currying converts the value as a send statement would.
func Send[T any](ch chan<- T) func(T) {
	return func(v T) {
		select {
		case ch <- v:
		default:
			defer newTicket().await()
			ch <- v
		}
	}
}

// Receive replaces <-ch.
func Receive[T any](ch <-chan T) T {
	v, _ := ReceiveOK(ch)
	return v
}

// ReceiveOK replaces the comma-ok form of <-ch.
func ReceiveOK[T any](ch <-chan T) (v T, ok bool) {
	resumeTicker(ch)
	select {
	case v, ok = <-ch:
	default:
		defer newTicket().await()
		v, ok = <-ch
	}
	return v, ok
}

// RangeChan starts a loop over ch. It returns the loop condition, which stores each value through its argument unless
// that is nil, and a zero value for declaring the loop variable.
func RangeChan[T any](ch <-chan T) (next func(*T) bool, zero T) {
	return func(to *T) bool {
		v, ok := ReceiveOK(ch)
		if ok && to != nil {
			*to = v
		}
		return ok
	}, zero
}

// Selection is one execution of a select statement. The statement stays in place, but each case
// receives from a proxy channel. Choose performs the real operation, and readies only its proxy.
type Selection struct {
	cases []reflect.SelectCase
	ready []func(v reflect.Value, ok bool)
}

// ReceiveCase adds a receive case and returns its proxy.
func ReceiveCase[T any](s *Selection, ch <-chan T) <-chan T {
	proxy := make(chan T, 1)
	s.cases = append(s.cases, reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(ch)})
	s.ready = append(s.ready, func(v reflect.Value, ok bool) {
		if ok {
			reflect.ValueOf(proxy).Send(v)
		}
		close(proxy)
	})
	return proxy
}

// SendCase is the send counterpart of ReceiveCase, curried like Send.
func SendCase[T any](s *Selection, ch chan<- T) func(T) <-chan struct{} {
	return func(v T) <-chan struct{} {
		proxy := make(chan struct{})
		s.cases = append(s.cases, reflect.SelectCase{Dir: reflect.SelectSend, Chan: reflect.ValueOf(ch), Send: reflect.ValueOf(&v).Elem()})
		s.ready = append(s.ready, func(reflect.Value, bool) { close(proxy) })
		return proxy
	}
}

// OnUnsent is called for each send case that a select statement didn't choose, on the statement's goroutine.
// Only an init function may set it.
var OnUnsent = func(ch, value reflect.Value) {}

// Choose performs the select. It's the operand of an extra last case, and returns nil so that case never runs.
func (s *Selection) Choose(hasDefault bool) <-chan struct{} {
	if hasDefault {
		s.cases = append(s.cases, reflect.SelectCase{Dir: reflect.SelectDefault})
	}
	chosen, v, ok := Select(s.cases)
	if chosen < len(s.ready) {
		s.ready[chosen](v, ok)
	}
	for i, c := range s.cases {
		if i != chosen && c.Dir == reflect.SelectSend {
			OnUnsent(c.Chan, c.Send)
		}
	}
	return nil
}

// Select replaces reflect.Select.
func Select(cases []reflect.SelectCase) (chosen int, v reflect.Value, ok bool) {
	order, fallback := make([]int, 0, 8), -1
	for i, c := range cases {
		if c.Dir == reflect.SelectDefault {
			fallback = i
		} else if c.Chan.IsValid() {
			resumeTicker(c.Chan.Interface())
			order = append(order, i)
		}
	}
	shuffle(order)
	for _, i := range order {
		if c := cases[i]; c.Dir == reflect.SelectRecv {
			if v, ok = c.Chan.TryRecv(); v.IsValid() {
				return i, v, ok
			}
		} else if c.Chan.TrySend(c.Send) {
			return i, v, false
		}
	}
	if fallback >= 0 {
		return fallback, v, false
	}
	// No case is ready. They become ready one at a time, so the runtime has no choice.
	defer newTicket().await()
	return reflect.Select(cases)
}
