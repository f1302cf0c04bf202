//go:build slow

package stored

import (
	"archive/zip"
	"bufio"
	"context"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/kv/live"
	"raftarium/raft"
)

// waitLimit bounds each wait for a real server. Only a failing test waits this long.
const waitLimit = 30 * time.Second

// firstPort is below the range that systems assign to outgoing connections, so that none of those can take a server's
// port while it restarts.
const firstPort = 21000

var portsTried atomic.Int32

// freePorts returns the first of n consecutive free ports, which no other test of this package gets.
func freePorts(t *testing.T, n int) int {
	t.Helper()
	for range 100 {
		first := firstPort + int(portsTried.Add(int32(n))) - n
		free := true
		for port := first; port < first+n && free; port++ {
			listener, err := net.Listen("tcp", loopback(port))
			free = err == nil && listener.Close() == nil
		}
		if free {
			return first
		}
	}
	t.Fatalf("found no %d free ports after %d", n, firstPort)
	return 0
}

func loopback(port int) string { return fmt.Sprint("127.0.0.1:", port) }

// poll calls state until it returns want or waitLimit has passed, and returns its last result.
func poll(want string, state func() string) string {
	deadline := time.Now().Add(waitLimit)
	for {
		if got := state(); got == want || time.Now().After(deadline) {
			return got
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// checkService performs the facts in order, on real servers whose data folders come from NAME.zip, if it exists.
func checkService(t *testing.T, s *sample) {
	c := newService(t)
	if hasSample(s.name + ".zip") {
		archive, err := zip.OpenReader(samplePath(s.name + ".zip"))
		must(t, err)
		defer archive.Close()
		must(t, os.CopyFS(c.dir, archive))
	}
	for _, f := range s.takeFunc(func(fact) bool { return true }) {
		f.check(t, c.perform(f))
		if t.Failed() {
			return // later facts depend on this one
		}
	}
}

// service is a cluster of real servers in this process.
type service struct {
	t         *testing.T
	dir       string // holds the data folders s1, s2 and so on
	addresses map[raft.ID]string
	running   map[raft.ID]*server
	tokens    map[string]string // the values of $NAME in facts
}

type server struct {
	cancel context.CancelFunc
	done   chan error // receives Serve's result
}

func newService(t *testing.T) *service {
	c := &service{
		t:         t,
		dir:       t.TempDir(),
		addresses: map[raft.ID]string{},
		running:   map[raft.ID]*server{},
		tokens:    map[string]string{},
	}
	t.Cleanup(func() { c.stop(slices.Collect(maps.Keys(c.running))) })
	return c
}

// perform does what a fact says, and returns the outcome. In place of names, SERVERS may be `leader` or `followers`.
//
//	cluster = s1 s2 s4         gives each server a free port, in place of its stored address
//	start SERVERS = healthy    or `no leader` or `refused`; see health
//	stop SERVERS = stopped     `wipe` also deletes their folders
//	members = s1 s2 s4         the voters that reply
//	snapshots = s1 s2          the servers that have a snapshot
//	stored s1 = 1=A 2=B        the addresses in a data folder
//	tag NAME = "TAG"           sets $NAME to an ETag that a client has stored
//	client SERVER FILE = with "TEXT"   sends a released client's bytes, and waits for TEXT in the reply
//
// Any other fact is an HTTP request; see request.
func (c *service) perform(f fact) string {
	verb, rest := f.kind()
	switch verb {
	case "cluster":
		for _, id := range c.find(f.want) {
			c.addresses[id] = loopback(freePorts(c.t, 1))
		}
		return f.want
	case "start":
		c.start(c.find(rest))
		return poll(f.want, c.health)
	case "stop":
		c.stop(c.find(rest))
		return "stopped"
	case "wipe":
		c.stop(c.find(rest))
		must(c.t, os.RemoveAll(filepath.Join(c.dir, rest)))
		return "stopped"
	case "members":
		isVoter := func(s live.ServerStatus) bool { return s.Role == "leader" || s.Role == "follower" }
		return poll(f.want, func() string { return c.names(isVoter) })
	case "snapshots":
		return c.names(func(s live.ServerStatus) bool { return s.Snapshot > 0 })
	case "stored":
		var pairs []string
		for id, address := range live.StoredCluster(filepath.Join(c.dir, rest)) {
			pairs = append(pairs, fmt.Sprintf("%d=%s", id, address))
		}
		return sortedWords(pairs)
	case "tag":
		c.tokens[rest] = f.want
		return f.want
	case "client":
		name, file, _ := strings.Cut(rest, " ")
		return c.replayClient(c.address(name), readSample(c.t, "service/"+file), f.want)
	}
	return c.request(c.address(verb), rest, f.want)
}

// find returns the IDs for a list of names, or for the word `leader` or `followers`.
func (c *service) find(names string) (ids []raft.ID) {
	if names == "leader" || names == "followers" {
		role := strings.TrimSuffix(names, "s")
		names = c.names(func(s live.ServerStatus) bool { return s.Role == role })
	}
	for name := range strings.FieldsSeq(names) {
		ids = append(ids, endpoint(name).Server)
	}
	return ids
}

func (c *service) address(name string) string {
	ids := c.find(name)
	if len(ids) != 1 {
		c.t.Fatalf("%q names the servers %v, want one", name, ids)
	}
	return c.addresses[ids[0]]
}

// names lists the servers whose status matches.
func (c *service) names(matches func(live.ServerStatus) bool) string {
	client, err := live.NewClient(live.ClientConfig{Cluster: slices.Collect(maps.Values(c.addresses))})
	must(c.t, err)
	defer client.Close()
	var names []string
	for _, status := range client.Status(c.t.Context()) {
		if matches(status) {
			names = append(names, status.ID.String())
		}
	}
	return sortedWords(names)
}

func (c *service) start(ids []raft.ID) {
	for _, id := range ids {
		config := live.ServerConfig{
			ID:      id,
			Cluster: c.addresses,
			Data:    filepath.Join(c.dir, id.String()),
			// Long timeouts keep the leader in place on a busy machine.
			ElectionMin: 2 * time.Second,
			ElectionMax: 3 * time.Second,
			Logger:      slog.New(slog.DiscardHandler),
		}
		ctx, cancel := context.WithCancel(context.Background())
		s := &server{cancel: cancel, done: make(chan error, 1)}
		c.running[id] = s
		go func() { s.done <- live.Serve(ctx, config) }()
	}
}

func (c *service) stop(ids []raft.ID) {
	for _, id := range ids {
		s, ok := c.running[id]
		if !ok {
			continue
		}
		s.cancel()
		if err := <-s.done; err != nil {
			c.t.Errorf("%v stopped with the error %v, want none", id, err)
		}
		delete(c.running, id)
	}
}

// health returns `refused` if a server has stopped by itself. Otherwise it describes the running servers' replies to
// /healthz as `healthy` or `no leader`.
func (c *service) health() string {
	var statuses []string
	for id, s := range c.running {
		select {
		case err := <-s.done:
			c.t.Logf("%v has stopped: %v", id, err)
			delete(c.running, id)
			return "refused"
		default:
			statuses = append(statuses, c.request(c.addresses[id], "GET /healthz", ""))
		}
	}
	slices.Sort(statuses)
	return strings.NewReplacer("200", "healthy", "503", "no leader").Replace(strings.Join(slices.Compact(statuses), " and "))
}

// request sends `METHOD PATH [HEADER:VALUE...] [BODY]`, and describes the response in the same form as want. That is a
// status, and optionally one of these:
//
//	BODY        the whole body, as "TEXT" or COUNT*"TEXT"
//	with BODY   a part of the body
//	duplicate   the server has recognized a retry
//	tag $NAME   the ETag
//	$NAME       sets $NAME to the body, for later headers
func (c *service) request(address, line, want string) string {
	head, body := cutBody(line)
	words := strings.Fields(head)
	request, err := http.NewRequest(words[0], "http://"+address+words[1], strings.NewReader(body))
	must(c.t, err)
	for _, header := range words[2:] {
		name, value, _ := strings.Cut(header, ":")
		request.Header.Set(name, os.Expand(value, func(token string) string { return c.tokens[token] }))
	}

	client := http.Client{Timeout: waitLimit, Transport: &http.Transport{DisableKeepAlives: true}}
	response, err := client.Do(request)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	if err != nil {
		return err.Error()
	}

	status := strconv.Itoa(response.StatusCode)
	if response.Header.Get("Raftarium-Duplicate") == "true" {
		status += " duplicate"
	}
	text := string(data)
	_, detail, _ := strings.Cut(want, " ")
	prefix, wantText := cutBody(detail)
	switch {
	case detail == "" || detail == "duplicate":
		return status
	case strings.HasPrefix(detail, "tag $"):
		if tag := response.Header.Get("ETag"); tag != c.tokens[strings.TrimPrefix(detail, "tag $")] {
			return status + " tag " + tag
		}
	case strings.HasPrefix(detail, "$"):
		c.tokens[detail[1:]] = strings.TrimSpace(text)
	case prefix == "with " && strings.Contains(text, wantText):
	case text != wantText:
		return fmt.Sprintf("%s %.80q (%d bytes)", status, text, len(text))
	}
	return status + " " + detail
}

// replayClient sends a client's recorded HTTP request and then, once the server has switched protocols, its frames. It
// returns want if the reply contains the text at want's end.
func (c *service) replayClient(address, recorded, want string) string {
	conn, err := net.Dial("tcp", address)
	must(c.t, err)
	defer conn.Close()
	must(c.t, conn.SetDeadline(time.Now().Add(waitLimit)))

	const endOfHeaders = "\r\n\r\n"
	headers, frames, _ := strings.Cut(recorded, endOfHeaders)
	_, err = io.WriteString(conn, headers+endOfHeaders)
	must(c.t, err)
	in := bufio.NewReader(conn)
	response, err := http.ReadResponse(in, nil)
	must(c.t, err)
	if response.StatusCode != http.StatusSwitchingProtocols {
		return response.Status
	}

	_, err = io.WriteString(conn, frames)
	must(c.t, err)
	_, wantText := cutBody(want)
	var reply strings.Builder
	for !strings.Contains(reply.String(), wantText) {
		b, err := in.ReadByte()
		if err != nil {
			return fmt.Sprintf("%.200q and then %v", reply.String(), err)
		}
		reply.WriteByte(b)
	}
	return want
}

var bodyAtEnd = regexp.MustCompile(`^(.*?)(?:(\d+)\*)?(".*")$`)

// cutBody splits off and decodes the "TEXT" or COUNT*"TEXT" at the end of a line, if there is one.
func cutBody(line string) (before, body string) {
	match := bodyAtEnd.FindStringSubmatch(line)
	if match == nil {
		return line, ""
	}
	text, err := strconv.Unquote(match[3])
	if err != nil {
		panic(fmt.Sprintf("the body in %s: %v", line, err))
	}
	count, _ := strconv.Atoi(match[2]) // 0 if it's omitted
	return match[1], strings.Repeat(text, max(count, 1))
}
