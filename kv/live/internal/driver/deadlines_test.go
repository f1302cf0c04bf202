//go:build !js

package driver

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live/internal/livetest"
)

// limitHost gives a host one slow link for each direction and each other host.
func (c *virtualCluster) limitHost(host string, rate int) {
	c.network.SetRoute(func(from, to string) livetest.Link {
		if from == host || to == host {
			return livetest.Link{Name: from + to, Rate: rate}
		}
		return livetest.Link{}
	})
}

func TestSlowHTTPClientTransfersAValue(t *testing.T) {
	t.Parallel()
	runVirtual(t, 1, Config{}, func(t *testing.T, c *virtualCluster) {
		c.limitHost(clientHost, 8*kbit)
		value := strings.Repeat("v", 70_000) // it takes 70 s
		if status, text := c.request(1, "PUT", "/kv/x", value); status != 204 {
			t.Errorf("PUT over the slow link: got %d %q, want 204", status, text)
		}
		if status, text := c.request(1, "GET", "/kv/x", ""); status != 200 {
			t.Errorf("GET over the slow link: got %d %.100q, want 200", status, text)
		} else if text != value {
			t.Errorf("GET over the slow link: got %.20q (%d bytes), want %.20q (%d bytes)", text, len(text), value, len(value))
		}
		// The refusal comes first, and must outlast the upload.
		if status, text := c.request(1, "PUT", "/kv/x", value, "Content-Encoding", "gzip"); status != 415 {
			t.Errorf("PUT with gzip encoding: got %d %q, want 415", status, text)
		}
	})
}

func TestRequestThatIsTooSlowGets408(t *testing.T) {
	t.Parallel()
	for pause, limit := range map[time.Duration]time.Duration{40 * time.Second: silenceTimeout, 29 * time.Second: maxTransferTime} {
		t.Run(fmt.Sprint("one byte every ", pause), func(t *testing.T) {
			runVirtual(t, 1, Config{}, func(t *testing.T, c *virtualCluster) {
				conn, err := c.network.Host(clientHost).Dial(c.ctx, virtualAddress(1))
				noError(t, "connecting to s1", err)
				defer conn.Close()
				begun := time.Now()
				go func() {
					_, err := io.WriteString(conn, "PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n")
					for ; err == nil; time.Sleep(pause) {
						_, err = io.WriteString(conn, "v")
					}
				}()
				response, err := http.ReadResponse(bufio.NewReader(conn), nil)
				noError(t, "reading the response", err)
				expect.Equal(t, "status code", response.StatusCode, 408)
				expect.Equal(t, "time until the response", time.Since(begun), limit)
				c.want("x", "")
			})
		})
	}
}

func TestSlowClientReceivesEachValueOnce(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
		const host, seconds = "slow client", 12
		value := strings.Repeat("v", seconds*8000)
		must(t, c.put("x", value))
		c.limitHost(host, 64*kbit)
		c.Client = c.clientAt(host, virtualAddress(c.followers()[0]))
		var reports atomic.Int64
		c.OnProgress = func() { reports.Add(1) }
		get := func() { c.want("x", value) }
		export := func() { noError(t, "exporting x", c.Export(c.ctx, "x", func(_, _ string) error { return nil })) }
		// A copy of the first result would delay the next one.
		for i, read := range []func(){get, get, export} {
			name := []string{"the first Get", "the second Get", "the export"}[i]
			reports.Store(0)
			begun := time.Now()
			read()
			took := time.Since(begun)
			if took > (seconds+1)*time.Second {
				t.Errorf("%s took %v, want at most %vs, enough to transfer the value once", name, took, seconds+1)
			}
			if reports.Load() < 2*seconds {
				t.Errorf("%s reported progress %v times, want at least %v", name, reports.Load(), 2*seconds)
			}
		}
	})
}

func TestFollowerWaitsWhileAValueCrossesItsLinkToTheLeader(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
		value := strings.Repeat("v", 96_000) // it takes 12 s
		must(t, c.put("x", value))
		time.Sleep(time.Second)
		follower := c.followers()[0]
		c.limit(bottlenecks["each link"], func(from, to string) int {
			if from == virtualAddress(follower) || to == virtualAddress(follower) {
				return 64 * kbit
			}
			return 0
		})
		small := make(chan string)
		time.AfterFunc(time.Second, func() {
			status, text := c.request(follower, "GET", "/kv/ready", "")
			small <- fmt.Sprintf("status %d, body %s", status, text)
		})
		if status, text := c.request(follower, "GET", "/kv/x", ""); status != 200 {
			t.Errorf("GET over the slow link: got %d %.100q, want 200", status, text)
		} else if text != value {
			t.Errorf("GET over the slow link: got %.20q (%d bytes), want %.20q (%d bytes)", text, len(text), value, len(value))
		}
		expect.Equal(t, "the small GET queued behind the large one", <-small, "status 200, body 1")
		if status, text := c.request(follower, "PUT", "/kv/y", value); status != 204 {
			t.Errorf("PUT over the slow link: got %d %q, want 204", status, text)
		}
	})
}
