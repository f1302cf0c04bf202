package remote

import (
	"cmp"
	"context"
	"fmt"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
)

// Export visits the entries of one linearizable state whose keys have a prefix.
func (c *Client) Export(ctx context.Context, prefix string, visit func(key, value string) error) error {
	next := wire.Request{Op: kv.Op{Kind: wire.NextPage, Key: prefix}}
	if err := next.Check(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.ctx, cancel)()
	conn, err := c.beginExport(ctx)
	if err != nil {
		return err
	}
	for {
		r, err := exchange(conn, &next)
		if err == nil && r.Status != kv.OK {
			err = fmt.Errorf("%s", r.Value)
		}
		if err != nil {
			return fmt.Errorf("the export is incomplete: %w", cmp.Or(ctx.Err(), err))
		}
		if err := wire.Page(r.Value).Each(visit); err != nil || len(r.Value) == 0 {
			return err
		}
	}
}

// beginExport returns a connection to a server that holds a state for it. The connection ends
// with ctx. It is not shared, so that the pages delay no other operation.
func (c *Client) beginExport(ctx context.Context) (*wire.Conn, error) {
	for {
		if _, err := c.Do(ctx, kv.Op{Kind: kv.Get, Key: "export"}); err != nil { // finds the leader
			return nil, err
		}
		c.mu.Lock()
		address := c.endpoints[c.leader.Load()-1].address
		c.mu.Unlock()
		conn, _, err := c.dial(ctx, address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, conn.Close)
		watchSlowFrames(conn, c.reportProgress)
		r, err := exchange(conn, &wire.Request{Op: kv.Op{Kind: wire.Export}})
		if err == nil && r.Status == kv.OK {
			return conn, nil
		}
		conn.Close()
		if r.Status == wire.Invalid {
			return nil, fmt.Errorf("the server at %s cannot export: it needs a newer version of raftarium", address)
		}
	}
}

// exchange sends a request on a connection without other requests, and returns its response.
func exchange(conn *wire.Conn, request *wire.Request) (r wire.Response, err error) {
	request.Tag = 1
	conn.Send(new(*request)) // Receive reports a closed connection
	for err == nil && r.Tag == 0 {
		var b []byte
		if b, err = conn.Receive(wire.MaxClientFrame); err == nil {
			r, err = wire.DecodeResponse(b)
		}
	}
	return r, err
}
