//go:build !js

package driver

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// deniesEffect reports whether a response says that its write had no effect, by its status or its text.
func deniesEffect(status int, text string) bool {
	leavesOpen := status == 204 || status == 409 || status == 504
	return !leavesOpen || strings.Contains(text, "no effect")
}

func TestNoErrorDeniesAPossibleEffect(t *testing.T) {
	for status := range 256 {
		for _, maybe := range []bool{false, true} {
			w := httptest.NewRecorder()
			writeError(w, &remote.Error{Status: kv.Status(status), Maybe: maybe, Cause: io.EOF})
			if deniesEffect(w.Code, w.Body.String()) == maybe {
				want := map[bool]string{false: "denies any effect", true: "allows for an effect"}[maybe]
				t.Errorf("status %d (%s) with Maybe=%v gives HTTP %d %q, want a response that %s", status, statusName(kv.Status(status)), maybe, w.Code, w.Body, want)
			}
		}
	}
}

// Links are cut in single directions, so that writes commit and their replies are late. There are
// few sessions, so that a retry often finds its session ended.
func TestHTTPStatusesAgreeWithTheFinalValueUnderPartitions(t *testing.T) {
	t.Parallel()
	statuses := map[int]int{}
	for seed := range uint64(slow.Count(1, 8)) {
		runVirtual(t, 3, Config{sessions: 3, maxStore: 700}, func(t *testing.T, c *virtualCluster) {
			type reply struct {
				status int
				text   string
			}
			var mu sync.Mutex
			replies := map[string]reply{}
			end := time.Now().Add(time.Duration(slow.Count(12, 30)) * time.Second)
			var clients sync.WaitGroup
			for client := range uint64(6) {
				clients.Go(func() {
					random := rand.New(rand.NewPCG(seed, client))
					for n := 0; time.Now().Before(end); n++ {
						value := fmt.Sprintf("(%d.%d)", client, n)
						status, text := c.appendOnce(random, value)
						mu.Lock()
						replies[value] = reply{status, text}
						mu.Unlock()
					}
				})
			}
			for random := rand.New(rand.NewPCG(seed, 99)); time.Now().Before(end); {
				cut := map[[2]string]bool{}
				for range random.IntN(4) {
					cut[[2]string{virtualAddress(raft.ID(1 + random.IntN(3))), virtualAddress(raft.ID(1 + random.IntN(3)))}] = true
				}
				c.network.SetRoute(func(from, to string) livetest.Link { return livetest.Link{Cut: cut[[2]string{from, to}]} })
				time.Sleep(time.Duration(random.IntN(6000)) * time.Millisecond)
			}
			c.network.SetRoute(nil)
			clients.Wait()
			time.Sleep(15 * time.Second) // late requests arrive
			final, err := c.do(c.ctx, kv.Op{Kind: kv.Get, Key: "x"})
			noError(t, fmt.Sprintf("seed %d: reading the final value", seed), err)
			for value, r := range replies {
				statuses[r.status]++
				count := strings.Count(final, value)
				switch {
				case count > 1:
					t.Errorf("seed %d: the Append of %q got HTTP %d %q and was appended %d times, want at most once", seed, value, r.status, r.text, count)
				case count == 0 && r.status == 204:
					t.Errorf("seed %d: the Append of %q got HTTP 204, but is missing from the final value", seed, value)
				case count == 1 && deniesEffect(r.status, r.text):
					t.Errorf("seed %d: %s was appended, but its response %d %q denies any effect", seed, value, r.status, r.text)
				}
			}
		})
	}
	t.Log(statuses)
	for _, status := range []int{204, 410, 412} {
		if statuses[status] == 0 {
			t.Errorf("no write got HTTP %d, want the runs to cover it; writes by status: %v", status, statuses)
		}
	}
}

// The first try commits, and its reply is lost. The retry finds that the session has ended.
func TestCommittedWriteOfAnEndedSessionIsNotDenied(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{sessions: 2}, func(t *testing.T, c *virtualCluster) {
		leader, gateway := c.leader(), c.followers()[0]
		status, session := c.request(gateway, "POST", "/session", "")
		if status != 200 {
			t.Fatalf("opening a session: got %d %q, want 200", status, session)
		}
		c.network.SetRoute(func(from, to string) livetest.Link {
			return livetest.Link{Cut: from == leader.Address && to == virtualAddress(gateway)}
		})
		var client sync.WaitGroup
		client.Go(func() {
			if status, text := c.request(gateway, "POST", "/kv/x", "a", sessionHeader, session, seqHeader, "1"); deniesEffect(status, text) {
				t.Errorf("the committed write got %v %q, want a response that doesn't deny its effect", status, text)
			}
		})
		time.Sleep(100 * time.Millisecond)
		c.register()
		c.register()
		time.Sleep(200 * time.Millisecond) // the other follower learns of the commit
		must(t, c.stop(leader.ID))
		client.Wait()
		c.want("x", "a")
	})
}

// appendOnce sends one append to a random server. It may have a session, or a false condition.
func (c *virtualCluster) appendOnce(random *rand.Rand, value string) (status int, text string) {
	server := raft.ID(1 + random.IntN(3))
	var header []string
	if random.IntN(2) == 0 {
		_, session := c.request(server, "POST", "/session", "")
		header = append(header, sessionHeader, session, seqHeader, "1")
	}
	if random.IntN(4) == 0 {
		header = append(header, "If-Match", `"other"`)
	}
	time.Sleep(time.Duration(random.IntN(1000)) * time.Millisecond)
	return c.request(server, "POST", "/kv/x", value, header...)
}

func TestForeignConditionsAndEncodingsAreRefused(t *testing.T) {
	t.Parallel()
	runVirtual(t, 1, Config{}, func(t *testing.T, c *virtualCluster) {
		want := func(want int, advice, method, query string, header ...string) {
			t.Helper()
			must(t, c.put("lock", "alice"))
			status, text := c.request(1, method, "/kv/lock"+query, "bob", header...)
			_, value := c.request(1, "GET", "/kv/lock", "", header...)
			where := fmt.Sprintf("%s /kv/lock%s with the headers %q: ", method, query, header)
			expect.Equal(t, where+"status", status, want)
			expect.Contains(t, where+"body", text, advice)
			expect.Equal(t, fmt.Sprintf("%sthe write left \"alice\" unchanged (GET returns %q)", where, value), value == "alice", want != 204)
		}
		for _, method := range []string{"PUT", "POST", "DELETE"} {
			for _, name := range []string{"cas", "acquire", "release", "prevExist", "prevValue", "prevIndex", "PREVEXIST", "%63as"} {
				for _, form := range []string{"?%s", "?%s=", "?%s=0", "?a=1&%s=a;b", "?a=1;%s=100%%"} {
					want(400, "If-Match", method, fmt.Sprintf(form, name))
				}
			}
			for _, query := range []string{"?", "?id=2", "?ttl=30", "?recurse", "?%zz&dc=1"} {
				want(400, "%3F", method, query)
			}
			for _, encoding := range []string{"", "identity", "Identity, identity"} {
				want(204, "", method, "", "Content-Encoding", encoding)
			}
		}
		for _, method := range []string{"PUT", "POST"} {
			for _, encoding := range []string{"gzip", "br", "unknown", "identity, gzip"} {
				want(415, "no effect", method, "", "Content-Encoding", encoding)
				want(415, "no effect", method, "", "Content-Encoding", "identity", "Content-Encoding", encoding)
			}
		}
		want(204, "", "DELETE", "", "Content-Encoding", "gzip")
	})
}

func TestEachWriteKeepsTheLimitsOfKeysAndValues(t *testing.T) {
	t.Parallel()
	runVirtual(t, 1, Config{minLog: 1 << 30}, func(t *testing.T, c *virtualCluster) {
		throughHTTP := func(method string, header ...string) func(key, value string) bool {
			return func(key, value string) bool {
				status, _ := c.request(1, method, "/kv/"+key, value, header...)
				return status == 204
			}
		}
		for name, write := range map[string]func(key, value string) bool{
			"Put": func(key, value string) bool { return c.put(key, value) == nil },
			"a second Append": func(key, value string) bool {
				return c.append(key, value[:1]) == nil && c.append(key, value[1:]) == nil
			},
			"PUT":              throughHTTP("PUT"),
			"conditional POST": throughHTTP("POST", "If-None-Match", "*"),
			"CompareAndSwap": func(key, value string) bool {
				swapped, _ := c.do(c.ctx, kv.Op{Kind: kv.CompareAndSwap, Key: key, Value: value})
				return swapped == "true"
			},
		} {
			for _, size := range []struct{ key, value int }{
				{0, 2}, {1, 2}, {wire.MaxKey - 1, wire.MaxValue - 1}, {wire.MaxKey, wire.MaxValue}, {wire.MaxKey + 1, 2}, {1, wire.MaxValue + 1},
			} {
				key, value := strings.Repeat("k", size.key), strings.Repeat("v", size.value)
				validKey := size.key >= 1 && size.key <= wire.MaxKey
				fits := validKey && size.value <= wire.MaxValue
				written := write(key, value)
				got, _ := c.do(c.ctx, kv.Op{Kind: kv.Get, Key: key}) // it fails for an invalid key
				where := fmt.Sprintf("%s with a %d-byte key and a %d-byte value (limits %d and %d): ", name, size.key, size.value, wire.MaxKey, wire.MaxValue)
				expect.Equal(t, where+"write succeeded", written, fits)
				expect.Equal(t, where+"Get returns the value", got == value, fits)
				if validKey {
					must(t, c.put(key, ""))
				}
			}
		}
	})
}
