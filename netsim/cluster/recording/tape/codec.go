package tape

import (
	"encoding/binary"
	"errors"
	"time"
)

// This file defines a tape's binary format. Each type has a single codec method that works in both directions, so the
// encoder and decoder can't disagree about the layout. For example, c.number(&m.Term) appends the term when encoding,
// and sets it when decoding. Below, "to code" means to encode or decode.

// Limits on a tape's length.
const (
	MaxEvents = 4 << 20
	maxTime   = 24 * time.Hour
)

const maxInt = int(^uint(0) >> 1)

// ErrDamaged is returned for corrupt data, or data that ends partway through an event.
var ErrDamaged = errors.New("its data is damaged or incomplete")

// Encoder encodes a sequence of events. The zero value is ready for use.
type Encoder struct{ c codec }

// Append appends ev's encoding to b. It also normalizes ev to match what decoding would return: At is truncated to
// microseconds and made no earlier than the previous event, and a nil payload is filled in if the kind needs it.
func (e *Encoder) Append(b []byte, ev *Event) []byte {
	if e.c.textNumbers == nil {
		e.c.textNumbers = map[string]int{"": 0}
	}
	e.c.b = b
	e.c.event(ev)
	return e.c.b
}

// Decode returns a tape's events. On error, it returns those before the corruption. All server and message numbers in
// the result are in range.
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

// Scan is like Decode, but calls visit for each event, stopping at the first error. It reuses the Event, Message and
// State (though not their slices), because in the browser allocation costs more than decoding.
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

// codec holds the state of an encoder or decoder. Numbers are stored as varints. Each string is written once, and
// referred to by number after that.
type codec struct {
	b           []byte
	read        int // read offset in b
	decoding    bool
	damaged     bool           // the decoded data is invalid
	textNumbers map[string]int // string table, when encoding
	texts       []string       // string table, when decoding

	// Times, messages and log indexes are coded relative to these values, which keeps the numbers small.
	at       time.Duration // the last event's time
	messages int           // the number of messages so far
	index    int           // the last log index

	// Scan reuses this memory for each event.
	spareMessage Message
	spareState   State
}

func (c *codec) left() int { return len(c.b) - c.read }

// require marks the data as damaged unless valid is true. Coding still continues to the end of the event.
func (c *codec) require(valid bool) {
	if !valid {
		c.damaged = true
	}
}

// varint codes an unrestricted number. When decoding, it ignores v and returns the number read.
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

// within codes a number in the range [low, high]. Only the decoder checks the range, returning low if the value is
// outside it.
func (c *codec) within(v, low, high int) int {
	if !c.decoding {
		return int(c.varint(int64(v)))
	}
	// Fast path: most numbers fit in one byte, and calls are slow in WebAssembly.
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

// logIndex codes a log index as a delta from the previous index in any field or event. A tape that starts with indexes
// 500, 501, 499 stores 500, 1, -2.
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

// text codes a known string as its number, and a new string as its negated length followed by its bytes. The empty
// string is number 0, so a tape that starts with "ab", "", "ab" stores -2 a b, 0, 1.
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

// list codes a list's length, then calls each to code the elements.
func list[T any](c *codec, l *[]T, each func(*codec, *T)) {
	if n := c.within(len(*l), 0, min(c.left(), MaxEvents)); c.decoding && n > 0 {
		*l = make([]T, n)
	}
	for i := range *l {
		each(c, &(*l)[i])
	}
}

// orSpare returns *p, first pointing it at a zeroed spare if it's nil.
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

// event codes the kind, server and time, followed by the kind's own fields.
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

	// A reply stores how many messages ago its request was sent. A request stores 0.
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
	c.require(len(m.Terms)%2 == 0) // (term, count) pairs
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
