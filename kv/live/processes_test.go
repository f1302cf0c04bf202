//go:build linux || darwin

package live_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/kv/live"
	"raftarium/kv/live/internal/livetest"
	"raftarium/raft"
)

const serverVariable = "RAFTARIUM_TEST_SERVER"

// process is a server. The test binary runs it if serverVariable has it in JSON.
type process struct {
	Config struct {
		ID      raft.ID
		Cluster map[raft.ID]string
		Data    string
		Record  bool
	}
	FileLimit uint64 // bytes at which the disk is full, or 0

	cmd   *exec.Cmd
	ended chan struct{}
}

func TestMain(m *testing.M) {
	var p process
	if json.Unmarshal([]byte(os.Getenv(serverVariable)), &p) != nil {
		os.Exit(m.Run())
	}
	go func() {
		io.Copy(io.Discard, os.Stdin) // ends with the test process
		os.Exit(0)
	}()
	if p.FileLimit > 0 {
		if err := syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Cur: p.FileLimit, Max: p.FileLimit}); err != nil {
			panic(fmt.Errorf("limiting the file size to imitate a full disk: %w", err))
		}
	}
	c := p.Config
	fmt.Fprintln(os.Stderr, live.Serve(context.Background(), live.ServerConfig{
		ID: c.ID, Cluster: c.Cluster, Data: c.Data, Record: c.Record, ElectionMin: 100 * time.Millisecond, ElectionMax: 400 * time.Millisecond,
	}))
	os.Exit(1)
}

// cluster has three processes, with a proxy for each direction between two of them.
type cluster struct {
	*live.Client
	t       *testing.T
	log     *livetest.Log
	servers map[raft.ID]*process
	members []raft.ID         // a replacement takes the position of its predecessor
	cut     [3][3]atomic.Bool // by the positions of sender and receiver
	rate    atomic.Int64      // of each connection in bits per second, or 0 for no limit
}

var founders = []raft.ID{1, 2, 3}

func newCluster(t *testing.T) *cluster {
	c := &cluster{t: t, log: livetest.NewLog(t), servers: map[raft.ID]*process{}, members: slices.Clone(founders)}
	var addresses []string
	for _, id := range founders {
		addresses = append(addresses, c.add(id))
	}
	for from, p := range c.servers {
		for _, to := range founders {
			if to != from {
				p.Config.Cluster[to] = c.proxy(addresses[to-1], &c.cut[from-1][to-1])
			}
		}
	}
	var err error
	c.Client, err = live.NewClient(live.ClientConfig{Cluster: addresses})
	livetest.NoError(t, "creating the client", err)
	return c
}

// add configures a server and returns its address.
func (c *cluster) add(id raft.ID) string {
	p := new(process)
	p.Config.ID, p.Config.Data, p.Config.Cluster = id, c.t.TempDir(), map[raft.ID]string{id: livetest.Address(c.t)}
	c.servers[id] = p
	c.t.Cleanup(func() {
		c.Close()
		if p.cmd != nil {
			c.kill(id)
		}
	})
	return p.Config.Cluster[id]
}

// replace removes a server that has ended, and adds one with a new ID at its address.
func (c *cluster) replace(old raft.ID) {
	ctx, id := livetest.Context(c.t), raft.ID(len(c.servers)+1)
	livetest.NoError(c.t, fmt.Sprintf("removing %v", old), c.RemoveMember(ctx, old))
	livetest.NoError(c.t, fmt.Sprintf("deleting %v's data folder", old), os.RemoveAll(c.servers[old].Config.Data))
	c.add(id)
	c.servers[id].Config.Cluster = c.servers[old].Config.Cluster
	c.members[slices.Index(c.members, old)] = id
	for _, member := range c.members {
		addresses := c.servers[member].Config.Cluster
		addresses[id] = addresses[old]
		delete(addresses, old)
	}
	c.start(id)
	livetest.Await(c.t, "AddMember to add "+id.String(), func() bool {
		_, err := c.AddMember(ctx, c.servers[id].Config.Cluster[id])
		if err != nil { // it may not listen yet
			livetest.WantError(c.t, err, "start the server first")
		}
		return err == nil
	})
}

func (c *cluster) start(ids ...raft.ID) {
	for _, id := range ids {
		p := c.servers[id]
		config, err := json.Marshal(p)
		livetest.NoError(c.t, fmt.Sprintf("encoding %v's configuration", id), err)
		cmd, ended := exec.Command(os.Args[0]), make(chan struct{})
		cmd.Env, cmd.Stderr = append(os.Environ(), serverVariable+"="+string(config), "GORACE=halt_on_error=1"), c.log
		_, err = cmd.StdinPipe()
		livetest.NoError(c.t, fmt.Sprintf("opening %v's stdin", id), err)
		livetest.NoError(c.t, fmt.Sprintf("starting %v", id), cmd.Start())
		p.cmd, p.ended = cmd, ended
		go func() {
			cmd.Wait()
			close(ended)
		}()
	}
}

func (c *cluster) kill(ids ...raft.ID) {
	for _, id := range ids {
		c.servers[id].cmd.Process.Kill()
	}
	for _, id := range ids {
		if status := c.wait(id); status != -1 {
			c.t.Fatalf("%v ended on its own, with status %d; want it to run until it's killed", id, status)
		}
	}
}

// wait returns the exit status of a server, or -1 after a signal.
func (c *cluster) wait(id raft.ID) int {
	p := c.servers[id]
	select {
	case <-p.ended:
	case <-time.After(livetest.Timeout):
		c.t.Fatalf("%v is still running after %v, want it to exit", id, livetest.Timeout)
	}
	defer func() { p.cmd = nil }()
	return p.cmd.ProcessState.ExitCode()
}

func (c *cluster) leader() (id raft.ID) {
	livetest.Await(c.t, "a leader", func() bool {
		for _, s := range c.Status(c.t.Context()) {
			if s.Role == "leader" {
				id = s.ID
			}
		}
		return id != raft.None
	})
	return id
}

func (c *cluster) do(ctx context.Context, op kv.Op) (string, error) {
	switch op.Kind {
	case kv.Get:
		return c.Get(ctx, op.Key)
	case kv.CompareAndSwap:
		swapped, err := c.CompareAndSwap(ctx, op.Key, op.Old, op.Value)
		return strconv.FormatBool(swapped), err
	}
	return "", c.Append(ctx, op.Key, op.Value)
}

// proxy forwards connections to an address. While cut is set, it holds their data back, as
// TCP does in a partition.
func (c *cluster) proxy(to string, cut *atomic.Bool) string {
	t := c.t
	l, err := net.Listen("tcp", "127.0.0.1:0")
	livetest.NoError(t, "starting the proxy for "+to, err)
	t.Cleanup(func() { l.Close(); cut.Store(false) })
	forward := func(from, to net.Conn) {
		defer to.Close()
		for b := make([]byte, 16<<10); ; {
			n, err := from.Read(b)
			if rate := c.rate.Load(); rate > 0 {
				time.Sleep(time.Duration(8*n) * time.Second / time.Duration(rate))
			}
			for cut.Load() {
				time.Sleep(5 * time.Millisecond)
			}
			if _, unsent := to.Write(b[:n]); err != nil || unsent != nil {
				return
			}
		}
	}
	go func() {
		for {
			in, err := l.Accept()
			if err != nil {
				return
			}
			if out, err := net.Dial("tcp", to); err != nil {
				in.Close()
			} else {
				go forward(in, out)
				go forward(out, in)
			}
		}
	}()
	return l.Addr().String()
}
