package tape

// A tape can also show the clients of a key-value service. This file has the data of their events, from
// the call of an operation over each try (one request to one server) to its return, and codes that data.

// Method is the type of a client's operation.
type Method int

// The methods of a key-value service. Files store their numbers, so add a new one just before methodCount.
const (
	Get Method = iota
	Put
	Append
	PutIf          // a Put that takes effect only if the key has the given version, and then increments it
	Register       // opens a session
	Expire         // ends a session; only in an Execute
	CompareAndSwap // a Put that takes effect only if the key has the value Old
	methodCount
)

// Status is the meaning of a result or of a reply.
type Status int

// The statuses. With Uninterpreted, only the Text of the event is known. Files store their numbers,
// so add a new one just before statusCount.
const (
	Uninterpreted Status = iota
	OK
	NoKey        // the key does not exist
	WrongVersion // a PutIf had no effect
	Maybe        // the operation may have taken effect
	NotLeader
	Expired // the session has ended
	Busy
	Mismatch // a CompareAndSwap had no effect; OK means that it swapped
	statusCount
)

// Operation has the data of an event about a client's operation. Each such event names its
// operation and its try, so a tape with gaps can lack any of the others.
type Operation struct {
	// Client counts from 0. It is None in a Propose, Execute or Holds that belongs to no known operation.
	Client int
	Seq    int // of the client's operations, from 1
	Try    int // of the operation's requests, from 1; 0 in Call and Return

	Method     Method
	Key, Value string
	Old        string // of a CompareAndSwap
	Version    int    // of the key; 0 in a service without versions
	Status     Status

	Index, Term int // of a log entry; 0 if unknown

	// Only real processes have these fields.
	Session   int  // the index of its registration
	Ended     int  // the session that an Execute ends, or 0
	Leader    int  // the hint of a Reply, from 1; 0 for none
	Duplicate bool // it had taken effect before
	ReadIndex bool // the Get has no entry
}

// The methods of codec serve both directions: c.text(&o.Key) writes the key when encoding, and sets it
// when decoding. The order of these calls is the format of the file.

func (c *codec) method(m *Method) { *m = Method(c.within(int(*m), 0, int(methodCount)-1)) }
func (c *codec) status(s *Status) { *s = Status(c.within(int(*s), 0, int(statusCount)-1)) }

// arguments codes the key and the values of an operation.
func (c *codec) arguments(o *Operation) {
	c.text(&o.Key)
	c.text(&o.Value)
	if o.Method == CompareAndSwap {
		c.text(&o.Old)
	}
}

// operation codes an event about a client's operation. Each kind of event has only the fields that it
// uses.
func (c *codec) operation(e *Event) {
	if e.Op == nil {
		e.Op = new(Operation)
	}
	o := e.Op
	onlyAtClient := e.Kind == Call || e.Kind == Return || e.Kind == Contradicts
	hasNoServer := e.Server == None
	c.require(hasNoServer == onlyAtClient)

	lowestClient := 0
	if e.Kind == Propose || e.Kind == Execute || e.Kind == Holds {
		lowestClient = None
	}
	o.Client = c.within(o.Client, lowestClient, MaxEvents)
	o.Seq = c.within(o.Seq, 0, maxInt)
	o.Try = c.within(o.Try, 0, maxInt)
	c.text(&e.Text)
	c.text(&e.Site)

	switch e.Kind {
	case Call:
		c.method(&o.Method)
		c.require(o.Method != Expire)
		c.arguments(o)
		c.number(&o.Version)
		c.number(&o.Session)
	case Execute, Holds:
		c.method(&o.Method)
		c.status(&o.Status)
		c.arguments(o)
		c.logIndex(&o.Index)
		c.number(&o.Session)
		c.number(&o.Ended)
		c.flag(&o.Duplicate)
	case Reply, Return:
		c.status(&o.Status)
		c.text(&o.Value)
		c.number(&o.Version)
		c.number(&o.Index)
		o.Leader = c.within(o.Leader, 0, MaxServers)
		c.flag(&o.Duplicate)
		c.flag(&o.ReadIndex)
	case Propose:
		c.logIndex(&o.Index)
		c.number(&o.Term)
	}
}
