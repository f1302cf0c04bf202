package tape

import (
	"encoding/binary"
	"errors"
	"time"
)

// This file has the binary format of a tape. Each type has one method of codec that serves both
// directions: c.number(&m.Term) appends the term when encoding, and sets it when decoding. So the encoder
// and the decoder cannot disagree about the layout. "To code" a value means either of the two.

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

// Append appends the next event to b. It changes ev as decoding would: At is rounded down to
// microseconds and raised to the time of the previous event, and a missing part that its kind needs is added.
func (e *Encoder) Append(b []byte, ev *Event) []byte {
	if e.c.textNumbers == nil {
		e.c.textNumbers = map[string]int{"": 0}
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
	c := codec{b: b, decoding: true, texts: []string{""}}
	var e Event
	for n := 0; c.left() > 0; n++ {
		e = Event{}
		c.event(&e)
		if c.damaged || n == MaxEvents {
			return ErrDamaged
		}
		if err := visit(&e); err != nil {
			return err
		}
	}
	return nil
}

// codec is the state of an encoder or a decoder. Numbers are varints. A text is written once, and later
// referred to by its number.
type codec struct {
	b           []byte
	read        int // the number of bytes of b that are decoded
	decoding    bool
	damaged     bool           // the decoded data is invalid
	textNumbers map[string]int // of the texts so far, when encoding
	texts       []string       // by their numbers, when decoding

	// Times, messages and log indexes are coded relative to these values, which keeps the numbers small.
	at       time.Duration // of the last event
	messages int           // the number of messages so far
	index    int           // the last log index

	// Scan reuses this memory for each event.
	spareMessage Message
	spareState   State
}

func (c *codec) left() int { return len(c.b) - c.read }

// require marks the data as damaged unless a condition holds. Coding goes on to the end of the event.
func (c *codec) require(valid bool) {
	if !valid {
		c.damaged = true
	}
}

// varint codes a number without limits. When decoding, it ignores v and returns the number that it has
// read.
func (c *codec) varint(v int64) int64 {
	if !c.decoding {
		c.b = binary.AppendVarint(c.b, v)
		return v
	}
	v, n := binary.Varint(c.b[c.read:])
	if n <= 0 {
		c.damaged = true
		return 0
	}
	c.read += n
	return v
}

// within is varint for a number that must be from low to high. Only decoding checks the range, and returns low for damage.
func (c *codec) within(v, low, high int) int {
	if !c.decoding {
		return int(c.varint(int64(v)))
	}
	// Most numbers have one byte, and calls are slow in WebAssembly.
	if i := c.read; uint(i) < uint(len(c.b)) && c.b[i] < 0x80 {
		v = int(c.b[i]>>1) ^ -int(c.b[i]&1) // the lowest bit is the sign, as in binary.Varint
		c.read = i + 1
	} else {
		v = int(c.varint(0))
	}
	if v < low || v > high {
		c.damaged = true
		return low
	}
	return v
}

func (c *codec) number(v *int) { *v = c.within(*v, -maxInt-1, maxInt) }

// logIndex codes a log index as its difference from the previous one, in whichever field or event that was.
// The first indexes 500, 501, 499 of a tape become 500, 1, -2.
func (c *codec) logIndex(v *int) {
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

// text codes a known text as its number, and a new one as its negative length, followed by its bytes.
// The first texts "ab", "", "ab" of a tape become -2 a b, 0, 1, because the empty text has the number 0.
func (c *codec) text(s *string) {
	if !c.decoding {
		n, known := c.textNumbers[*s]
		if known {
			c.number(&n)
			return
		}
		c.textNumbers[*s] = len(c.textNumbers)
		c.varint(int64(-len(*s)))
		c.b = append(c.b, *s...)
		return
	}
	switch n := c.within(0, -c.left(), len(c.texts)-1); {
	case c.damaged || -n > c.left():
		c.damaged = true
	case n >= 0:
		*s = c.texts[n]
	default:
		length := -n
		*s = string(c.b[c.read : c.read+length])
		c.read += length
		c.texts = append(c.texts, *s)
	}
}

// list codes the length of a list, and then its elements with each.
func list[T any](c *codec, l *[]T, each func(*codec, *T)) {
	if n := c.within(len(*l), 0, min(c.left(), MaxEvents)); c.decoding && n > 0 {
		*l = make([]T, n)
	}
	for i := range *l {
		each(c, &(*l)[i])
	}
}

// orSpare returns *p. If that is nil, it first sets it to the cleared spare.
func orSpare[T any](p **T, spare *T) *T {
	if *p == nil {
		var zero T
		*spare = zero
		*p = spare
	}
	return *p
}

// timestamp codes a time as the microseconds since the previous event.
func (c *codec) timestamp(at *time.Duration) {
	elapsed := c.varint(max(*at-c.at, 0).Microseconds())
	c.require(elapsed >= 0 && elapsed <= (maxTime-c.at).Microseconds())
	c.at += time.Duration(elapsed) * time.Microsecond
	*at = c.at
}

// event codes the kind, the server and the time, and then the fields of that kind.
func (c *codec) event(e *Event) {
	e.Kind = Kind(c.within(int(e.Kind), 0, int(kinds)-1))
	lowestServer := None
	if e.Kind.needsServer() {
		lowestServer = 0
	}
	e.Server = c.within(e.Server, lowestServer, MaxServers-1)
	c.timestamp(&e.At)

	switch e.Kind {
	case Send:
		c.message(orSpare(&e.Message, &c.spareMessage))
		c.text(&e.Site)
	case Transmit:
		c.message(orSpare(&e.Message, &c.spareMessage))
		c.text(&e.Text)
	case Details:
		c.detail(orSpare(&e.Detail, new(Detail)))
	case Deliver:
		messagesAgo := c.within(c.messages-e.N, 1, c.messages)
		e.N = c.messages - messagesAgo
	case Change:
		c.state(orSpare(&e.State, &c.spareState))
	case Apply, Restore, Stall:
		c.logIndex(&e.N)
		c.text(&e.Site)
		c.text(&e.Text)
	case Call, Request, RequestArrives, Propose, Reply, ReplyArrives, Return, Contradicts, Execute, Holds:
		c.operation(e)
	case Found:
		c.text(&e.Text)
		c.finding(orSpare(&e.Finding, new(Finding)))
	default:
		c.number(&e.N)
		c.text(&e.Text)
	}
}

func (c *codec) detail(d *Detail) {
	d.Leader = c.within(d.Leader, None, MaxServers-1)
	for _, n := range []*int{&d.Votes, &d.PreVotes, &d.Voters, &d.Outgoing, &d.Learners, &d.ConfigIndex, &d.Base, &d.BaseTerm} {
		c.number(n)
	}
}

func (c *codec) finding(f *Finding) {
	c.text(&f.Rule)
	c.text(&f.Section)
	c.text(&f.Text)
	c.flag(&f.Warning)
	list(c, &f.Lines, (*codec).text)
}

func (c *codec) message(m *Message) {
	m.RPC = RPC(c.within(int(m.RPC), 0, int(InstallSnapshot)))
	m.To = c.within(m.To, 0, MaxServers-1)

	// A reply says how many messages ago its request was sent. A request has 0 here.
	sinceRequest := 0
	if m.Request != None {
		sinceRequest = c.messages - m.Request
	}
	sinceRequest = c.within(sinceRequest, 0, c.messages)
	m.Request = c.messages - sinceRequest
	c.messages++

	c.number(&m.Term)
	c.flag(&m.Fresh)
	m.Latency = c.within(m.Latency, 0, 1<<30)
	if sinceRequest > 0 {
		c.flag(&m.OK)
		return
	}

	m.Request = None
	c.number(&m.IndexTerm)
	c.logIndex(&m.Index)
	c.logIndex(&m.Commit)
	list(c, &m.Terms, (*codec).number)
	c.require(len(m.Terms)%2 == 0) // pairs of a term and a number of entries
	for i := 1; i < len(m.Terms); i += 2 {
		c.require(m.Terms[i] >= 1 && m.Terms[i] <= MaxEvents)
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
	c.logIndex(&s.Keep)
	c.require(s.Keep >= 0 && s.Keep <= MaxEvents)
	c.logIndex(&s.Commit)
	list(c, &s.Next, (*codec).logIndex)
	list(c, &s.Match, (*codec).logIndex)
	list(c, &s.Entries, func(c *codec, e *Entry) {
		c.number(&e.Term)
		c.text(&e.Command)
	})
}
