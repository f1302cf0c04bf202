package remote

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

const (
	maxEndpoints   = 256
	followInterval = time.Second
)

// pool manages a client's connections and routes responses to the running calls. It is safe for concurrent use.
type pool struct {
	// Local, if set before the first call, is used instead of dialling the first address.
	Local func() (*wire.Conn, wire.Status)
	// OnProgress may be set before the first call. See live.ClientConfig.
	OnProgress func()

	firstAddress  string
	getNamePrefix uint64 // random prefix for the names that identify Gets; see beginCall
	security      wire.Security
	ctx           context.Context // cancelled by Abort
	cancel        context.CancelFunc
	running       sync.WaitGroup
	leader        atomic.Uint32 // number of the endpoint to try first
	freeCalls     sync.Pool     // holds reusable *call values

	mu        sync.Mutex       // guards the fields below and the endpoints' fields
	cluster   string           // cluster name; "" until known
	newest    wire.Status      // the status with the highest commit index so far
	following sync.Once        // starts followMembers
	endpoints []*endpoint      // indexed by number-1; append-only
	numbers   []raft.ID        // 1 to len(endpoints), for the client machines
	tag       uint64           // last tag issued
	calls     map[uint64]*call // running calls, keyed by tag
}

// findOrAdd returns a server's endpoint, adding it if necessary. It returns nil if that would exceed maxEndpoints. The
// caller must hold p.mu.
func (p *pool) findOrAdd(server raft.ID, address string) *endpoint {
	if e := p.find(server, address); e != nil {
		return e
	}
	if len(p.endpoints) == maxEndpoints {
		return nil
	}
	e := &endpoint{address: address, number: raft.ID(len(p.endpoints) + 1)}
	p.endpoints = append(p.endpoints, e)
	p.numbers = append(p.numbers, e.number)
	return e
}

// find returns a server's endpoint, or nil. server may be None. The caller must hold p.mu.
//
// A live connection takes priority over a matching address. If the client reaches S2 through a tunnel and a follower
// redirects to S2's internal address, the client keeps using the tunnel.
func (p *pool) find(server raft.ID, address string) (atAddress *endpoint) {
	for _, e := range p.endpoints {
		if server != raft.None && e.server == server && e.conn != nil {
			return e
		}
		if e.address == address {
			atAddress = e
		}
	}
	return atAddress
}

func (p *pool) allNumbers() []raft.ID {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.numbers
}

// learnLeader returns the endpoint number for a redirect, or None if the pool is full.
func (p *pool) learnLeader(leader raft.ID, address string) raft.ID {
	p.mu.Lock()
	defer p.mu.Unlock()
	if e := p.findOrAdd(leader, address); e != nil {
		return e.number
	}
	return raft.None
}

// learnMembers adds endpoints for the members in status. For the reporting server itself, it keeps the address that was
// dialled, which may be a proxy or tunnel. The caller must hold p.mu.
func (p *pool) learnMembers(status wire.Status, dialled string) {
	for id, address := range status.Members {
		if id != status.ID {
			p.findOrAdd(id, address)
		}
	}
	if status.Commit >= p.newest.Commit {
		p.newest = status
		if _, member := status.Members[status.ID]; member {
			p.newest.Members = maps.Clone(status.Members)
			p.newest.Members[status.ID] = dialled
		}
	}
}

// followMembers stays connected to every member, so that even an idle client discovers new ones. One connection isn't
// enough, because a removed server stops getting updates.
func (p *pool) followMembers() {
	for tick := time.Tick(followInterval); wire.Await(tick, p.ctx.Done()); {
		p.mu.Lock()
		for id, address := range p.newest.Members {
			if e := p.findOrAdd(id, address); e != nil {
				p.open(e)
			}
		}
		p.mu.Unlock()
	}
}

// open starts connecting to e, unless it is already connected or dialling. The caller must hold p.mu.
func (p *pool) open(e *endpoint) {
	if e.conn != nil || e.dialing || p.ctx.Err() != nil {
		return
	}
	e.dialing = true
	p.running.Go(func() { p.connect(e) })
	p.following.Do(func() { p.running.Go(p.followMembers) })
}

// connect dials an endpoint, and delivers its responses until the connection fails.
func (p *pool) connect(e *endpoint) {
	conn, status, err := p.dial(p.ctx, e.address)
	if err != nil {
		p.setConnection(event{kind: disconnected, from: e, err: err}, nil, raft.None)
		return
	}
	cancelClose := context.AfterFunc(p.ctx, conn.Close)
	p.setConnection(event{kind: connected, from: e}, conn, status.ID)

	err = p.receive(e, conn)

	conn.Close()
	cancelClose()
	err = fmt.Errorf("the connection to %s failed: %w", e.address, err)
	p.setConnection(event{kind: disconnected, from: e, err: err}, nil, raft.None)
}

// dial connects to a server and checks its cluster name. If none is expected yet, it adopts this server's.
func (p *pool) dial(ctx context.Context, address string) (conn *wire.Conn, status wire.Status, err error) {
	if p.Local != nil && address == p.firstAddress {
		conn, status = p.Local()
	} else if conn, err = p.security.Dial(ctx, address, wire.ClientPath, &status); err != nil {
		return nil, status, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case status.Cluster == "" && status.Problem != "":
		err = fmt.Errorf("the server at %s has not joined a cluster yet: %s", address, status.Problem)
	case status.Cluster == "":
		err = fmt.Errorf("the server at %s has not joined a cluster yet", address)
	case p.cluster != "" && p.cluster != status.Cluster:
		err = fmt.Errorf("the server at %s belongs to cluster %q, not to %q", address, status.Cluster, p.cluster)
	}
	if err != nil {
		conn.Close()
		return nil, status, err
	}
	p.cluster = status.Cluster
	p.learnMembers(status, address)
	return conn, status, nil
}

// setConnection updates ev.from's connection state, and notifies the calls that target it.
func (p *pool) setConnection(ev event, conn *wire.Conn, server raft.ID) {
	e := ev.from
	p.mu.Lock()
	defer p.mu.Unlock()
	e.conn = conn
	e.failure = ev.err
	e.server = server
	e.dialing = false
	e.sent = 0
	for _, c := range p.calls {
		if c.target == e {
			c.notify(ev)
		}
	}
}

// receive handles responses until the connection fails, and returns the error.
func (p *pool) receive(e *endpoint, conn *wire.Conn) error {
	watchSlowFrames(conn, func() { p.noteDownload(conn) })
	for {
		b, err := conn.Receive(wire.MaxClientFrame)
		if err != nil {
			return err
		}
		r, err := wire.DecodeResponse(b)
		if err != nil {
			return err
		}
		if arrived, ok := r.Arrived(); ok {
			p.noteArrival(conn, arrived)
		} else {
			p.dispatch(e, r)
		}
	}
}

// dispatch passes a response to its call, if that is still running. An unsolicited response carries the status after a
// membership change.
func (p *pool) dispatch(from *endpoint, r wire.Response) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if c := p.calls[r.Tag]; c != nil {
		c.notify(event{kind: responded, from: from, response: r})
	} else if r.Tag == wire.Unrequested {
		var status wire.Status
		if err := json.Unmarshal(r.Value, &status); err == nil {
			p.learnMembers(status, from.address)
		}
	}
}

// beginCall registers a call under a new tag, and starts its first attempt. The caller must release it.
func (p *pool) beginCall(ctx context.Context, r wire.Request) *call {
	c := p.freeCalls.Get().(*call)
	c.ctx, c.pool = ctx, p
	c.request = &r
	p.mu.Lock()
	p.tag++
	r.Tag = p.tag
	p.calls[p.tag] = c
	endpoints, first := p.numbers, p.leader.Load()
	p.mu.Unlock()

	if r.Kind == kv.Get { // instead of a session, a Get's attempts share a unique name
		binary.BigEndian.PutUint64(r.Session[:], p.getNamePrefix)
		binary.BigEndian.PutUint64(r.Session[8:], r.Tag)
	}
	if ctx.Err() == nil {
		c.send(c.schedule.begin(endpoints, first, r.Size()))
	}
	return c
}

// release unregisters the call so that it gets no more events, and resets it for reuse.
func (p *pool) release(c *call) {
	p.mu.Lock()
	delete(p.calls, c.request.Tag)
	p.mu.Unlock()
	c.schedule.timer.Stop()
	clear(c.unanswered)
	for len(c.events) > 0 {
		<-c.events
	}
	*c = call{schedule: c.schedule, events: c.events, unanswered: c.unanswered}
	p.freeCalls.Put(c)
}

// noteArrival records progress for the calls whose requests are still in flight on conn.
func (p *pool) noteArrival(conn *wire.Conn, arrived uint64) {
	p.noteProgress(func(c *call) bool {
		u := &c.upload
		if u.conn != conn || u.position <= arrived {
			return false
		}
		u.time = time.Now()
		return u.attempt <= maxProgressAttempts
	})
}

// noteDownload tells the calls waiting on conn that a slow response is arriving.
func (p *pool) noteDownload(conn *wire.Conn) {
	p.noteProgress(func(c *call) bool {
		if c.target == nil || c.target.conn != conn {
			return false
		}
		c.download = activity{conn, time.Now()}
		return true
	})
}

// noteProgress runs update on each call under p.mu. Wherever it returns true, the progress callbacks run afterwards.
func (p *pool) noteProgress(update func(*call) bool) {
	var advanced []context.Context
	p.mu.Lock()
	for _, c := range p.calls {
		if update(c) {
			advanced = append(advanced, c.ctx)
		}
	}
	p.mu.Unlock()
	for _, ctx := range advanced {
		if report, ok := ctx.Value(progressKey{}).(func()); ok {
			report()
		}
	}
	if len(advanced) > 0 {
		p.reportProgress()
	}
}

func (p *pool) reportProgress() {
	if p.OnProgress != nil {
		p.OnProgress()
	}
}

// queryAll returns a report for each known address, in order of arrival. Replies can reveal more addresses to query.
func (p *pool) queryAll(ctx context.Context) (reports []Report) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	begun := time.Now()
	giveUp := time.AfterFunc(time.Hour, cancel)
	defer giveUp.Stop()

	results := make(chan Report)
	asked := 0
	for {
		p.mu.Lock()
		endpoints := p.endpoints
		p.mu.Unlock()
		for _, e := range endpoints[asked:] {
			go func() { results <- p.queryStatus(ctx, e.address) }()
		}
		asked = len(endpoints)
		if len(reports) == asked {
			return reports
		}

		r := <-results
		reports = append(reports, r)
		if r.Err == nil {
			giveUp.Reset(statusTimeout + 4*time.Since(begun)) // wait longer on a slow network
		}
	}
}

func (p *pool) queryStatus(ctx context.Context, address string) Report {
	conn, status, err := p.dial(ctx, address)
	if err == nil {
		conn.Close()
	}
	return Report{Status: status, Address: address, Err: err}
}

// Abort ends all calls and connections.
func (p *pool) Abort() {
	// open checks p.ctx and starts its goroutines under p.mu, so locking here ensures that none start during Wait.
	p.mu.Lock()
	p.cancel()
	p.mu.Unlock()
	p.running.Wait()
}
