//go:build unix

package driver

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
)

// lockRecipe returns the manual's script for locks, with other addresses.
func lockRecipe(t *testing.T, addresses ...string) string {
	manual, err := os.ReadFile("../../../../docs/reference/http.md")
	noError(t, "reading the manual", err)
	found := regexp.MustCompile("(?s)## Take a lock.*?```sh\nSERVERS=[^\n]*\n(.*?)```").FindSubmatch(manual)
	if found == nil {
		t.Fatal("docs/reference/http.md has no script starting with SERVERS= under \"Take a lock\"")
	}
	if regexp.MustCompile(`127\.0|localhost|:700`).Match(found[1]) {
		t.Fatalf("the lock script has an address outside its SERVERS line, want none:\n%s", found[1])
	}
	return "SERVERS='" + strings.Join(addresses, " ") + "'\n" + string(found[1])
}

// lockTrial is a server behind a proxy, which calls a test's hooks around each PUT of the script.
type lockTrial struct {
	*cluster
	disk     gate
	openDisk func()
}

func (l *lockTrial) owner() string {
	value, err := l.do(l.ctx, kv.Op{Kind: kv.Get, Key: "lock"})
	if err != nil {
		l.t.Errorf("reading the lock's owner: %v", err)
	}
	return value
}

// set writes a key from a hook. Hooks run outside the test's goroutine, so they can't call Fatal.
func (l *lockTrial) set(key, value string) {
	if err := l.put(key, value); err != nil {
		l.t.Errorf("preparing the store: %v", err)
	}
}

// endSessions displaces all sessions. Its entries follow all earlier ones in the log.
func (l *lockTrial) endSessions() {
	for range l.base.sessions {
		l.register()
	}
}

func TestLockRecipeClaimsTheLockOnlyIfItHoldsIt(t *testing.T) {
	slow.Test(t, "runs a shell script with curl, which sleeps between its tries")
	t.Parallel()
	nothing := func(*lockTrial) {}
	hang := func(l *lockTrial) { l.openDisk = l.disk.shut(l.t.(*testing.T)) }
	resume := func(l *lockTrial) { l.openDisk() }
	for name, test := range map[string]struct {
		before, after func(*lockTrial) // the first PUT
		first, last   int              // statuses of the PUTs
		holds         bool
		finalOwner    string
	}{
		"lock is free":        {nothing, nothing, 204, 204, true, ""},
		"lock is taken":       {func(l *lockTrial) { l.set("lock", "bob") }, nothing, 412, 412, false, "bob"},
		"late commit":         {hang, resume, 504, 204, true, ""},
		"late failure":        {func(l *lockTrial) { l.set("lock", "bob"); hang(l) }, resume, 504, 412, false, "bob"},
		"session ends before": {(*lockTrial).endSessions, nothing, 410, 410, false, ""},
		"session ends after":  {hang, func(l *lockTrial) { resume(l); l.endSessions() }, 504, 410, true, ""},
		"full store": {
			func(l *lockTrial) { l.set("full", strings.Repeat("v", 90)) }, func(l *lockTrial) { l.set("full", "") }, 413, 204, true, "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := new(lockTrial)
			l.cluster = startCluster(t, 1, Config{beforeWrite: l.disk.pass, sessions: 4, maxStore: 100})
			if test.first == 504 {
				l.restart(1, func(config *Config) { config.httpTimeout = time.Second })
			}
			must(t, l.put("ready", "1"))

			var mu sync.Mutex
			var statuses []int
			var released string // the owner before the first DELETE
			proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: l.base.Cluster[1]})
			proxy.ModifyResponse = func(r *http.Response) error {
				if r.Request.Method == "PUT" {
					statuses = append(statuses, r.StatusCode)
					if len(statuses) == 1 {
						test.after(l)
					}
				}
				return nil
			}
			front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				mu.Lock()
				defer mu.Unlock()
				if r.Method == "PUT" && len(statuses) == 0 {
					test.before(l)
				}
				if r.Method == "DELETE" && released == "" {
					released = l.owner()
				}
				proxy.ServeHTTP(w, r)
			}))
			defer front.Close()

			script := exec.CommandContext(l.ctx, "sh", "-e", "-c", lockRecipe(t, front.Listener.Addr().String()))
			script.Env = append(os.Environ(), "no_proxy=*")
			output, err := script.Output()
			noError(t, "running the lock script", err)
			mu.Lock()
			defer mu.Unlock()
			if len(statuses) == 0 {
				t.Fatalf("the script sent no PUT, want at least one; output: %q", output)
			}
			expect.Equal(t, "HTTP status of the script's first PUT", statuses[0], test.first)
			expect.Equal(t, "HTTP status of the script's last PUT", statuses[len(statuses)-1], test.last)
			claims := string(output) == "I hold the lock\n"
			expect.Equal(t, fmt.Sprintf("the output %q claims the lock", output), claims, test.holds)
			expect.Equal(t, fmt.Sprintf("the lock's owner before the release, %q, is alice", released), strings.HasPrefix(released, "alice"), test.holds)
			l.want("lock", test.finalOwner)
		})
	}
}

// The first server fails for ever at one of the script's requests, before or after it has executed
// that request. The second server is down from the start.
func TestLockRecipeFailsOverToAnotherServer(t *testing.T) {
	slow.Test(t, "runs a shell script with curl, which sleeps between its tries")
	t.Parallel()
	for before, request := range []string{"session", "put", "get", "end of the session", "release"} {
		for _, executes := range []bool{false, true} {
			t.Run(fmt.Sprintf("server fails at %s, executed=%v", request, executes), func(t *testing.T) {
				t.Parallel()
				c := startCluster(t, 1, Config{})
				proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: c.base.Cluster[1]})
				var requests atomic.Int64
				failing := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					earlier := int(requests.Add(1)) - 1
					if earlier < before {
						proxy.ServeHTTP(w, r)
						return
					}
					if earlier == before && executes {
						proxy.ServeHTTP(httptest.NewRecorder(), r)
					}
					panic(http.ErrAbortHandler)
				}))
				defer failing.Close()
				down := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
				defer down.Close()

				recipe := lockRecipe(t, failing.Listener.Addr().String(), down.Listener.Addr().String(), c.base.Cluster[1])
				script := exec.CommandContext(c.ctx, "sh", "-e", "-c", recipe)
				script.Env = append(os.Environ(), "no_proxy=*")
				output, err := script.Output()
				noError(t, "running the lock script", err)
				expect.Equal(t, "script's output", string(output), "I hold the lock\n")
				if int(requests.Load()) <= before {
					t.Errorf("the first server got %v requests, want more than %v, or its failure isn't tested", requests.Load(), before)
				}
				c.want("lock", "")
			})
		}
	}
}

func TestLockRecipeReleasesTheLockIfTheWorkFails(t *testing.T) {
	slow.Test(t, "runs a shell script with curl")
	t.Parallel()
	c := startCluster(t, 1, Config{})
	for work, status := range map[string]int{"(exit 7)": 7, "exit 3": 3, "kill $$": 1} {
		recipe := strings.Replace(lockRecipe(t, c.base.Cluster[1]), "# do your work here", "; "+work, 1)
		script := exec.CommandContext(c.ctx, "sh", "-e", "-c", recipe)
		script.Env = append(os.Environ(), "no_proxy=*")
		output, err := script.Output()
		where := fmt.Sprintf("work %q: ", work)
		expect.Equal(t, where+"script's output", string(output), "I hold the lock\n")
		if script.ProcessState.ExitCode() != status {
			t.Errorf("work %q: the script ended with %v, want exit code %v", work, err, status)
		}
		c.want("lock", "")
	}
}
