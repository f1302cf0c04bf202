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
	maxEndpoints   = 256 // limits the addresses that a client learns
	followInterval = time.Second
)

// pool has a client's connections to the servers, and passes their responses to the running calls. It is safe for
// concurrent use.
type pool struct {
	// Local, if set before the first call, replaces the network for the first address.
	Local func() (*wire.Conn, wire.Status)
	// OnProgress may be set before the first call: see live.ClientConfig.
	OnProgress func()

	first      string // the first address
	name       uint64 // random; it makes the names of Gets unique
	security   wire.Security
	ctx        context.Context // ends with Abort
	cancel     context.CancelFunc
	running    sync.WaitGroup
	leader     atomic.Uint32 // number of the endpoint to try first
	emptyCalls sync.Pool     // of *call

	mu        sync.Mutex       // guards the fields below, and those of the endpoints
	cluster   string           // its name; "" until it is known
	newest    wire.Status      // with the highest commit index so far
	following sync.Once        // starts the goroutine of follow
	endpoints []*endpoint      // by number-1; it only grows
	numbers   []raft.ID        // 1 to len(endpoints), for the client machines
	tag       uint64           // of the newest call
	calls     map[uint64]*call // the running ones, by tag
}

// learn returns the endpoint of a server, and adds it if it is new. It returns nil if
// there are too many. The caller holds p.mu.
func (p *pool) learn(server raft.ID, address string) *endpoint {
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

// find returns the endpoint of a server, or nil. server may be None. The caller holds p.mu.
//
// A working connection counts more than the address: if the client reaches S2 through a tunnel, and
// a follower names S2 with its internal address, the client keeps the tunnel.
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

// learnLeader returns the number of the endpoint that a redirect names, or None if there are too many.
func (p *pool) learnLeader(leader raft.ID, address string) raft.ID {
	p.mu.Lock()
	defer p.mu.Unlock()
	if e := p.learn(leader, address); e != nil {
		return e.number
	}
	return raft.None
}

// learnMembers adds the endpoints of a server's members. The client keeps the address at which it
// has reached that server, which may be a proxy or a tunnel. The caller holds p.mu.
func (p *pool) learnMembers(status wire.Status, reached string) {
	for id, address := range status.Members {
		if id != status.ID {
			p.learn(id, address)
		}
	}
	if status.Commit >= p.newest.Commit {
		p.newest = status
		if _, member := status.Members[status.ID]; member {
			p.newest.Members = maps.Clone(status.Members)
			p.newest.Members[status.ID] = reached
		}
	}
}

// follow keeps a connection to each member, so that an idle client learns of new ones. One
// connection is not enough: a removed server learns nothing more.
func (p *pool) follow() {
	for tick := time.Tick(followInterval); wire.Await(tick, p.ctx.Done()); {
		p.mu.Lock()
		for id, address := range p.newest.Members {
			if e := p.learn(id, address); e != nil {
				p.open(e)
			}
		}
		p.mu.Unlock()
	}
}

// open begins to connect to an endpoint, unless that has happened. The caller holds p.mu.
func (p *pool) open(e *endpoint) {
	if e.conn != nil || e.dialing || p.ctx.Err() != nil {
		return
	}
	e.dialing = true
	p.running.Go(func() { p.connect(e) })
	p.following.Do(func() { p.running.Go(p.follow) })
}

// connect dials an endpoint, and delivers its responses until the connection fails.
func (p *pool) connect(e *endpoint) {
	conn, status, err := p.dial(p.ctx, e.address)
	if err != nil {
		p.announce(event{kind: disconnected, from: e, err: err}, nil, raft.None)
		return
	}
	cancelClose := context.AfterFunc(p.ctx, conn.Close)
	p.announce(event{kind: connected, from: e}, conn, status.ID)

	err = p.receive(e, conn)

	conn.Close()
	cancelClose()
	err = fmt.Errorf("the connection to %s failed: %w", e.address, err)
	p.announce(event{kind: disconnected, from: e, err: err}, nil, raft.None)
}

// dial connects to a server of the client's cluster: the first one that it meets.
func (p *pool) dial(ctx context.Context, address string) (conn *wire.Conn, status wire.Status, err error) {
	if p.Local != nil && address == p.first {
		conn, status = p.Local()
	} else if conn, err = p.security.Dial(ctx, address, wire.ClientPath, &status); err != nil {
		return nil, status, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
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

// announce sets the connection of the endpoint of ev, and passes ev to the calls that wait for that endpoint.
func (p *pool) announce(ev event, conn *wire.Conn, server raft.ID) {
	e := ev.from
	p.mu.Lock()
	defer p.mu.Unlock()
	e.conn = conn
	e.failure = ev.err
	e.server = server
	e.dialing = false
	e.sent = 0
	for _, k := range p.calls {
		if k.target == e {
			k.notify(ev)
		}
	}
}

// receive handles the responses on a connection. It blocks until that fails, and returns the reason.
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

// dispatch passes a response to its call, unless that has ended. An unrequested one has the status after a membership change.
func (p *pool) dispatch(from *endpoint, r wire.Response) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if k := p.calls[r.Tag]; k != nil {
		k.notify(event{kind: responded, from: from, response: r})
	} else if r.Tag == wire.Unrequested {
		var status wire.Status
		if err := json.Unmarshal(r.Value, &status); err == nil {
			p.learnMembers(status, from.address)
		}
	}
}

// beginCall registers a call under a new tag, and starts its first try. The caller must release it.
func (p *pool) beginCall(ctx context.Context, r wire.Request) *call {
	k := p.emptyCalls.Get().(*call)
	k.ctx, k.pool = ctx, p
	k.request = &r
	p.mu.Lock()
	p.tag++
	r.Tag = p.tag
	p.calls[p.tag] = k
	endpoints, first := p.numbers, p.leader.Load()
	p.mu.Unlock()

	if r.Kind == kv.Get { // in place of a session, its tries share a unique name
		binary.BigEndian.PutUint64(r.Session[:], p.name)
		binary.BigEndian.PutUint64(r.Session[8:], r.Tag)
	}
	if ctx.Err() == nil {
		k.send(k.schedule.begin(endpoints, first, r.Size()))
	}
	return k
}

// release unregisters the call, so that it gets no more events, and then empties it for reuse.
func (p *pool) release(k *call) {
	p.mu.Lock()
	delete(p.calls, k.request.Tag)
	p.mu.Unlock()
	k.schedule.timer.Stop()
	clear(k.unanswered)
	for len(k.events) > 0 {
		<-k.events
	}
	*k = call{schedule: k.schedule, events: k.events, unanswered: k.unanswered}
	p.emptyCalls.Put(k)
}

// noteArrival tells the calls whose requests are still on their way that the connection works.
func (p *pool) noteArrival(conn *wire.Conn, arrived uint64) {
	p.noteProgress(func(k *call) bool {
		u := &k.upload
		if u.conn != conn || u.position <= arrived {
			return false
		}
		u.time = time.Now()
		return u.try <= maxProgressTries
	})
}

// noteDownload tells the calls that wait for a connection that a slow response is arriving on it.
func (p *pool) noteDownload(conn *wire.Conn) {
	p.noteProgress(func(k *call) bool {
		if k.target == nil || k.target.conn != conn {
			return false
		}
		k.download = activity{conn, time.Now()}
		return true
	})
}

// noteProgress passes each call to update, under p.mu. It reports the progress of those for which update
// returns true.
func (p *pool) noteProgress(update func(*call) bool) {
	var advanced []context.Context
	p.mu.Lock()
	for _, k := range p.calls {
		if update(k) {
			advanced = append(advanced, k.ctx)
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

// askAll returns a report for each known address, in the order of the replies. A reply can add further addresses.
func (p *pool) askAll(ctx context.Context) (reports []Report) {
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
			go func() { results <- p.ask(ctx, e.address) }()
		}
		asked = len(endpoints)
		if len(reports) == asked {
			return reports
		}

		r := <-results
		reports = append(reports, r)
		if r.Err == nil {
			giveUp.Reset(statusTimeout + 4*time.Since(begun)) // longer on a slow network
		}
	}
}

// ask returns the report of the server at an address.
func (p *pool) ask(ctx context.Context, address string) Report {
	conn, status, err := p.dial(ctx, address)
	if err == nil {
		conn.Close()
	}
	return Report{Status: status, Address: address, Err: err}
}

// Abort ends all calls and connections.
func (p *pool) Abort() {
	// open checks p.ctx and starts its goroutines under p.mu. So with the lock, none can start during Wait.
	p.mu.Lock()
	p.cancel()
	p.mu.Unlock()
	p.running.Wait()
}
