package tape

import (
	"encoding/binary"
	"errors"
	"time"
)

// Limits of a tape.
const (
	MaxEvents = 4 << 20
	maxTime   = 24 * time.Hour
)

const maxInt = int(^uint(0) >> 1)

// ErrDamaged is the error of bytes that no Encoder wrote, or that end within an event.
var ErrDamaged = errors.New("its data is damaged or incomplete")

// Encoder encodes a sequence of events. The zero value is ready for use.
type Encoder struct{ c codec }

// Append appends the next event to b.
func (e *Encoder) Append(b []byte, ev *Event) []byte {
	if e.c.numbers == nil {
		e.c.numbers = map[string]int{"": 0}
	}
	e.c.b = b
	e.c.event(ev)
	return e.c.b
}

// Decode returns the events of a tape. With an error, it returns those before the damage. All
// servers and message numbers in the result are in range.
func Decode(b []byte) (events []Event, err error) {
	err = Scan(b, func(e *Event) error {
		if e.Message != nil {
			e.Message = new(*e.Message)
		}
		if e.State != nil {
			e.State = new(*e.State)
		}
		events = append(events, *e)
		return nil
	})
	return events, err
}

// Scan is like Decode, but calls visit for each event until it returns an error. It reuses the
// Event, Message and State, but not their slices: in the page, new memory costs more than decoding.
func Scan(b []byte, visit func(*Event) error) error {
	c := codec{b: b, reads: true, texts: []string{""}}
	var e Event
	for n := 0; c.left() > 0; n++ {
		e = Event{}
		if c.event(&e); c.bad || n == MaxEvents {
			return ErrDamaged
		}
		if err := visit(&e); err != nil {
			return err
		}
	}
	return nil
}

// codec reads or writes, so that one function defines the layout of each type. Numbers are
// varints. A text is written once, and later by its number.
type codec struct {
	b            []byte
	read         int // number of bytes
	reads, bad   bool
	numbers      map[string]int
	texts        []string
	at           time.Duration
	messages     int
	index        int // the last log index: others are near it
	spareMessage Message
	spareState   State
}

func (c *codec) left() int { return len(c.b) - c.read }

func (c *codec) wide(v int64) int64 {
	if !c.reads {
		c.b = binary.AppendVarint(c.b, v)
		return v
	}
	v, n := binary.Varint(c.b[c.read:])
	if n <= 0 {
		c.bad = true
		return 0
	}
	c.read += n
	return v
}

// within codes a number that must be from low to high.
func (c *codec) within(v, low, high int) int {
	if !c.reads {
		return int(c.wide(int64(v)))
	}
	// Most numbers have one byte, and calls are slow in WebAssembly.
	if i := c.read; uint(i) < uint(len(c.b)) && c.b[i] < 0x80 {
		v, c.read = int(c.b[i]>>1)^-int(c.b[i]&1), i+1
	} else {
		v = int(c.wide(0))
	}
	if v < low || v > high {
		c.bad = true
		return low
	}
	return v
}

func (c *codec) number(v *int) { *v = c.within(*v, -maxInt-1, maxInt) }

func (c *codec) near(v *int) {
	c.index += c.within(*v-c.index, -maxInt-1, maxInt)
	*v = c.index
}

func (c *codec) flag(v *bool) {
	n := 0
	if *v {
		n = 1
	}
	*v = c.within(n, 0, 1) == 1
}

func (c *codec) text(s *string) {
	if !c.reads {
		n, known := c.numbers[*s]
		if known {
			c.number(&n)
			return
		}
		c.numbers[*s] = len(c.numbers)
		c.wide(int64(-len(*s)))
		c.b = append(c.b, *s...)
		return
	}
	switch n := c.within(0, -c.left(), len(c.texts)-1); {
	case c.bad || -n > c.left():
		c.bad = true
	case n >= 0:
		*s = c.texts[n]
	default:
		*s, c.read = string(c.b[c.read:c.read-n]), c.read-n
		c.texts = append(c.texts, *s)
	}
}

func list[T any](c *codec, l *[]T, each func(*codec, *T)) {
	if n := c.within(len(*l), 0, min(c.left(), MaxEvents)); c.reads && n > 0 {
		*l = make([]T, n)
	}
	for i := range *l {
		each(c, &(*l)[i])
	}
}

// made returns *p. If that is nil, it first sets it to the cleared spare.
func made[T any](p **T, spare *T) *T {
	if *p == nil {
		var zero T
		*spare, *p = zero, spare
	}
	return *p
}

func (c *codec) event(e *Event) {
	e.Kind = Kind(c.within(int(e.Kind), 0, int(kinds)-1))
	lowest := 0
	if e.Kind >= Print && e.Kind < Transmit && e.Kind != Founders {
		lowest = None
	}
	e.Server = c.within(e.Server, lowest, MaxServers-1)
	step := c.wide(max(e.At-c.at, 0).Microseconds())
	c.bad = c.bad || step < 0 || step > (maxTime-c.at).Microseconds()
	c.at += time.Duration(step) * time.Microsecond
	e.At = c.at
	switch e.Kind {
	case Send:
		c.message(made(&e.Message, &c.spareMessage))
		c.text(&e.Site)
	case Transmit:
		c.message(made(&e.Message, &c.spareMessage))
		c.text(&e.Text)
	case Details:
		d := made(&e.Detail, new(Detail))
		d.Leader = c.within(d.Leader, None, MaxServers-1)
		for _, n := range []*int{&d.Votes, &d.PreVotes, &d.Voters, &d.Outgoing, &d.Learners, &d.ConfigIndex, &d.Base, &d.BaseTerm} {
			c.number(n)
		}
	case Deliver:
		e.N = c.messages - c.within(c.messages-e.N, 1, c.messages)
	case Change:
		c.state(made(&e.State, &c.spareState))
	case Apply, Restore, Stall:
		c.near(&e.N)
		c.text(&e.Site)
		c.text(&e.Text)
	case Call, Request, RequestArrives, Propose, Reply, ReplyArrives, Return, Contradicts, Execute, Holds:
		c.operation(e)
	case Found:
		f := made(&e.Finding, new(Finding))
		c.text(&e.Text)
		c.text(&f.Rule)
		c.text(&f.Section)
		c.text(&f.Text)
		c.flag(&f.Warning)
		list(c, &f.Lines, (*codec).text)
	default:
		c.number(&e.N)
		c.text(&e.Text)
	}
}

func (c *codec) message(m *Message) {
	m.RPC = RPC(c.within(int(m.RPC), 0, int(InstallSnapshot)))
	m.To = c.within(m.To, 0, MaxServers-1)
	back := 0
	if m.Request != None {
		back = c.messages - m.Request
	}
	back = c.within(back, 0, c.messages)
	m.Request = c.messages - back
	c.messages++
	c.number(&m.Term)
	c.flag(&m.Fresh)
	m.Latency = c.within(m.Latency, 0, 1<<30)
	if back > 0 {
		c.flag(&m.OK)
		return
	}
	m.Request = None
	c.number(&m.IndexTerm)
	c.near(&m.Index)
	c.near(&m.Commit)
	list(c, &m.Terms, (*codec).number)
	c.bad = c.bad || len(m.Terms)%2 != 0
	for i := 1; i < len(m.Terms); i += 2 {
		c.bad = c.bad || m.Terms[i] < 1 || m.Terms[i] > MaxEvents
	}
	c.text(&m.Last)
}

func (c *codec) state(s *State) {
	c.number(&s.Term)
	s.Vote = c.within(s.Vote, Unknown, MaxServers-1)
	s.Role = c.within(s.Role, Unknown, Leader)
	c.text(&s.VoteSite)
	c.text(&s.RoleSite)
	c.text(&s.LogSite)
	c.text(&s.CommitSite)
	s.Base = c.within(s.Base, Unknown, MaxEvents)
	c.near(&s.Keep)
	c.bad = c.bad || s.Keep < 0 || s.Keep > MaxEvents
	c.near(&s.Commit)
	list(c, &s.Next, (*codec).near)
	list(c, &s.Match, (*codec).near)
	list(c, &s.Entries, func(c *codec, e *Entry) {
		c.number(&e.Term)
		c.text(&e.Command)
	})
}
