package tape

// A tape can also record the clients of a key-value service. This file defines and encodes their events: an operation's
// call, each attempt (one request to one server), and its return.

// Method is the type of a client's operation.
type Method int

// Key-value methods. Their values are stored in files, so add new ones just before methodCount.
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

// Status is the outcome reported by a result or reply.
type Status int

// Statuses. Uninterpreted means that only the event's Text is known. The values are stored in files, so add new ones
// just before statusCount.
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

// Operation is the payload of a client event. Each event identifies its operation and attempt, so it stands alone on a
// tape with gaps.
type Operation struct {
	// Client is zero-based. It's None in a Propose, Execute or Holds whose operation is unknown.
	Client  int
	Seq     int // the client's operation number, from 1
	Attempt int // attempt number, from 1; 0 in Call and Return

	Method     Method
	Key, Value string
	Old        string // expected value for CompareAndSwap
	Version    int    // the key's version; 0 if the service has no versions
	Status     Status

	Index, Term int // identify the log entry; 0 if unknown

	// Only real processes set these fields.
	Session   int  // log index of the session's registration
	Ended     int  // the session that an Execute ends, or 0
	Leader    int  // a Reply's leader hint, from 1; 0 for none
	Duplicate bool // the operation had already taken effect
	ReadIndex bool // the Get bypassed the log
}

// codec's methods work in both directions: c.text(&o.Key) writes the key when encoding, and sets it when decoding. The
// order of the calls defines the file format.

func (c *codec) method(m *Method) { *m = Method(c.within(int(*m), 0, int(methodCount)-1)) }
func (c *codec) status(s *Status) { *s = Status(c.within(int(*s), 0, int(statusCount)-1)) }

// arguments codes an operation's key and values.
func (c *codec) arguments(o *Operation) {
	c.text(&o.Key)
	c.text(&o.Value)
	if o.Method == CompareAndSwap {
		c.text(&o.Old)
	}
}

// operation codes a client event, including only the fields that its kind uses.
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
	o.Attempt = c.within(o.Attempt, 0, maxInt)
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
