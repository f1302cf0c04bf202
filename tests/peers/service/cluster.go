package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"raftarium/kv/live"
)

// The systems being compared.
const (
	ours      = "raftarium"
	recording = "raftarium --record"
	other     = "baseline"
	etcd      = "etcd"
	// etcd counts its timeout in ticks, and the first is already under way. So it waits 400 to 900 ms with 100 ms
	// ticks, but 490 to 990 ms with 10 ms ticks.
	etcdFineTicks = "etcd, 10 ms ticks"
)

// cluster is three server processes with an election timeout of 500 ms to 1 s.
type cluster struct {
	system, dir string
	addresses   []string
	servers     []*exec.Cmd
	clients     []client
	timedOut    atomic.Pointer[time.Time] // when a server first logged an election timeout
}

var timeoutLine = regexp.MustCompile("leader=nobody|is starting a new election")

// Write scans the servers' logs for election timeouts.
func (c *cluster) Write(log []byte) (int, error) {
	if now := time.Now(); timeoutLine.Match(log) {
		c.timedOut.CompareAndSwap(nil, &now)
	}
	return len(log), nil
}

func freeAddresses(n int) (addresses []string) {
	for range n {
		l := must(net.Listen("tcp", "127.0.0.1:0"))
		defer l.Close()
		addresses = append(addresses, l.Addr().String())
	}
	return addresses
}

func start(system string) *cluster {
	free := freeAddresses(6)
	c := &cluster{system: system, dir: must(os.MkdirTemp(temp, "")), addresses: free[:3]}
	for i, address := range c.addresses {
		id := strconv.Itoa(i + 1)
		data, peer := filepath.Join(c.dir, id), "http://"+free[3+i]
		program := filepath.Join(*bin, ours)
		if system == other {
			program = *baseline
		}
		cmd := exec.Command(program, "serve", "--id", id, "--data", data, "--election", "500ms..1s",
			"--cluster", strings.Join(c.addresses, ","), fmt.Sprint("--record=", system == recording))
		if strings.HasPrefix(system, etcd) {
			tick, level := "100", "error"
			if system == etcdFineTicks {
				tick, level = "10", "info"
			}
			cmd = exec.Command(filepath.Join(*bin, etcd), "--name", id, "--data-dir", data, "--log-level", level,
				"--election-timeout", "500", "--heartbeat-interval", tick,
				"--listen-client-urls", "http://"+address, "--advertise-client-urls", "http://"+address,
				"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
				"--initial-cluster", fmt.Sprintf("1=http://%s,2=http://%s,3=http://%s", free[3], free[4], free[5]))
		}
		cmd.Env, cmd.SysProcAttr = append(os.Environ(), "GOGC="), &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		cmd.Stderr = c
		check(cmd.Start())
		c.servers = append(c.servers, cmd)
	}
	return c
}

func (c *cluster) stop() {
	for _, client := range c.clients {
		client.Close()
	}
	for _, s := range c.servers {
		s.Process.Kill()
		s.Wait()
	}
	check(os.RemoveAll(c.dir))
}

// leader waits for a leader and returns its index in c.servers and its term.
func (c *cluster) leader() (int, uint64) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	client := c.connect(c.addresses...)
	for ; ; time.Sleep(50 * time.Millisecond) {
		check(ctx.Err())
		switch client := client.(type) {
		case *live.Client:
			for _, s := range client.Status(ctx) {
				if s.Role == "leader" {
					return int(s.ID) - 1, uint64(s.Term)
				}
			}
		case etcdClient:
			for i, address := range c.addresses {
				if s, err := client.Status(ctx, address); err == nil && s.Leader == s.Header.MemberId {
					return i, s.RaftTerm
				}
			}
		}
	}
}

// processorTime returns the servers' and clients' total CPU time.
func (c *cluster) processorTime() (total time.Duration) {
	pids := []int{os.Getpid()}
	for _, s := range c.servers {
		pids = append(pids, s.Process.Pid)
	}
	for _, pid := range pids {
		for _, ticks := range strings.Fields(proc(pid, "stat"))[13:15] {
			total += time.Duration(must(strconv.Atoi(ticks))) * 10 * time.Millisecond
		}
	}
	return total
}

// peakMemory returns the highest peak RSS of any server, in bytes.
func (c *cluster) peakMemory() (bytes int) {
	for _, s := range c.servers {
		_, rest, _ := strings.Cut(proc(s.Process.Pid, "status"), "VmHWM:")
		bytes = max(bytes, must(strconv.Atoi(strings.Fields(rest)[0]))<<10)
	}
	return bytes
}

func proc(pid int, name string) string {
	return string(must(os.ReadFile(fmt.Sprintf("/proc/%d/%s", pid, name))))
}

type client interface {
	Put(ctx context.Context, key, value string) error
	Get(ctx context.Context, key string) (string, error)
	CompareAndSwap(ctx context.Context, key, old, new string) (bool, error)
	Close() error
}

func (c *cluster) connect(addresses ...string) (k client) {
	if strings.HasPrefix(c.system, etcd) {
		k = etcdClient{must(clientv3.New(clientv3.Config{Endpoints: addresses, Logger: zap.NewNop()}))}
	} else {
		k = must(live.NewClient(live.ClientConfig{Cluster: addresses}))
	}
	c.clients = append(c.clients, k)
	return k
}

type etcdClient struct{ *clientv3.Client }

func (c etcdClient) Put(ctx context.Context, key, value string) error {
	_, err := c.Client.Put(ctx, key, value)
	return err
}

func (c etcdClient) CompareAndSwap(ctx context.Context, key, old, new string) (bool, error) {
	r, err := c.Txn(ctx).If(clientv3.Compare(clientv3.Value(key), "=", old)).Then(clientv3.OpPut(key, new)).Commit()
	return err == nil && r.Succeeded, err
}

func (c etcdClient) Get(ctx context.Context, key string) (string, error) {
	r, err := c.Client.Get(ctx, key)
	if err != nil || len(r.Kvs) == 0 {
		return "", err
	}
	return string(r.Kvs[0].Value), nil
}
