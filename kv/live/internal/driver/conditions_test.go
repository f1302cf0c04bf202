//go:build !js

package driver

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
)

// The output of: printf a | sha256sum
const tagOfA = `"ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb"`

func TestEachHTTPMethodHonoursIfMatchAndIfNoneMatch(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	const match, none = "If-Match", "If-None-Match"
	for _, test := range []struct {
		value  string
		header []string
		get    int // the status; a write succeeds if it is 200
	}{
		{"a", []string{match, tagOfA}, 200},
		{"b", []string{match, tagOfA}, 412},
		{"", []string{match, tagOfA}, 412},
		{"", []string{match, etag(nil)}, 200},
		{"a", []string{match, "W/" + tagOfA}, 412},
		{"a", []string{match, `, "x,*" ,, W/"y",` + tagOfA + ","}, 200},
		{"a", []string{match, `""`, match, tagOfA}, 200},
		{"a", []string{match, `"*"`}, 412},
		{"a", []string{match, "*"}, 200},
		{"", []string{match, "*"}, 412},
		{"a", []string{match, tagOfA, "If-Unmodified-Since", "Sat, 01 Jan 2000 00:00:00 GMT"}, 200},
		{"a", []string{none, tagOfA}, 304},
		{"a", []string{none, `"x", W/` + tagOfA}, 304},
		{"b", []string{none, tagOfA}, 200},
		{"a", []string{none, "*"}, 304},
		{falseCondition, []string{none, "*"}, 304},
		{"", []string{none, "*"}, 200},
		{"a", []string{match, "*", none, tagOfA}, 304},
		{"a", []string{match, `"x"`, none, tagOfA}, 412},
		{"b", []string{match, "*", none, tagOfA}, 200},
		{"a", []string{match, ""}, 400},
		{"a", []string{none, ","}, 400},
		{"a", []string{none, strings.Trim(tagOfA, `"`)}, 400},
		{"a", []string{none, `"x" "y"`}, 400},
		{"a", []string{match, "*, " + tagOfA}, 400},
	} {
		for method, changed := range map[string]string{"GET": test.value, "HEAD": test.value, "PUT": "new", "POST": test.value + "new", "DELETE": ""} {
			must(t, c.put("x", test.value))
			status, want, tag := test.get, test.value, ""
			switch read := method == "GET" || method == "HEAD"; {
			case read && status < 400:
				tag = etag([]byte(test.value))
			case status == 304:
				status = 412
			case status == 200:
				if status, want = 204, changed; method == "PUT" {
					tag = etag([]byte("new"))
				}
			}
			r, text := c.exchange(1, method, "/kv/x", "new", test.header...)
			where := fmt.Sprintf("%v %q on %q: ", method, test.header, test.value)
			if r.StatusCode != status {
				t.Errorf("%v %q on %q: got %v %q, want %v", method, test.header, test.value, r.Status, text, status)
			}
			expect.Equal(t, where+"ETag", r.Header.Get("ETag"), tag)
			got, err := c.do(c.ctx, kv.Op{Kind: kv.Get, Key: "x"})
			noError(t, where+"reading x", err)
			expect.Equal(t, where+"x afterwards", got, want)
		}
	}
	c.http(1, "POST", "/session", "", 400, match, "*")
}

func TestConditionsSeeUnappliedEntries(t *testing.T) {
	r := newRig()
	ended := r.first(appendOp("x", "!"))
	steps := []struct {
		condition
		swapped  bool
		request  wire.Request
		response func() *wire.Response
	}{
		{condition: condition{Match: []string{"*"}}},
		{condition: condition{NoneMatch: []string{"*"}}, swapped: true},
		{condition: condition{NoneMatch: []string{"*"}}},
		{condition: condition{Match: []string{etag([]byte("1"))}}, swapped: true},
		{condition: condition{Match: []string{etag([]byte("1"))}}},
		{condition: condition{Match: []string{"*"}}, swapped: true},
	}
	for i := range steps {
		s := &steps[i]
		s.request = r.first(appendOp("x", fmt.Sprint(i)))
		s.request.Condition = string(wire.JSON(s.condition))
	}
	r.ask(wire.Request{Session: ended.Session, Op: kv.Op{Kind: kv.Expire}})
	r.ask(ended) // in the log, but without an effect
	for i := range steps {
		steps[i].response = r.ask(steps[i].request)
	}
	expect.Equal(t, "x before the commit", r.value("x"), "")
	r.sync()
	for i, s := range steps {
		got := s.response()
		where := fmt.Sprintf("Append of \"%d\" with the condition %+v: ", i, s.condition)
		if got == nil {
			t.Fatalf("%sgot no response, want OK", where)
		}
		expect.Equal(t, where+"status", got.Status, kv.OK)
		expect.Equal(t, where+"the condition held", got.Swapped, s.swapped)
	}
	expect.Equal(t, "x after the commit", r.value("x"), "135")
}

func TestConditionSeesOnlyTheAcceptedProposalsOfItsRound(t *testing.T) {
	for _, refused := range []bool{false, true} {
		t.Run(fmt.Sprint("earlier write refused=", refused), func(t *testing.T) {
			r := newRig()
			plain, conditional := r.first(appendOp("x", "a")), r.first(appendOp("x", "b"))
			conditional.Condition = string(wire.JSON(condition{NoneMatch: []string{"*"}}))
			if refused {
				r.fillLog()
			}
			r.handler.handle(&request{Request: plain}) // its proposal waits for the end of the round
			got := r.ask(conditional)
			r.sync()
			if refused && got().Status == kv.Busy {
				r.handler.writes.resetBudget() // the next round
				got = r.ask(conditional)
				r.sync()
			}
			want := map[bool]string{false: "a", true: "b"}[refused]
			expect.Equal(t, "conditional write's status", got().Status, kv.OK)
			expect.Equal(t, "the condition that x is empty held", got().Swapped, refused)
			expect.Equal(t, "x after both writes", r.value("x"), want)
		})
	}
}

func TestRetryOfAConditionalWriteReturnsTheFirstResult(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3, Config{minLog: 1000, Record: true})
	leader := c.leader().ID
	other := leader%3 + 1
	lock := func(name string, status int) (retry func()) {
		header := []string{sessionHeader, strings.TrimSpace(c.http(other, "POST", "/session", "", 200)), seqHeader, "1", "If-None-Match", "*"}
		c.http(other, http.MethodPut, "/kv/lock", name, status, header...)
		return func() {
			t.Helper()
			r, _ := c.exchange(other, http.MethodPut, "/kv/lock", name, header...)
			where := fmt.Sprintf("retry of %v's PUT of the lock: ", name)
			expect.Equal(t, where+"status", r.StatusCode, status)
			expect.Equal(t, where+"duplicate header", r.Header.Get(duplicateHeader), "true")
		}
	}
	winner, loser := lock("alice", 204), lock("bob", 412)
	winner() // its condition is false now
	c.http(other, "DELETE", "/kv/lock", "", 204, "If-Match", etag([]byte("alice")))
	loser() // its condition is true now
	commit := c.leader().Commit
	livetest.Await(t, "snapshots of the sessions", func() bool {
		must(t, c.put("ballast", strings.Repeat("v", 1000)))
		return !slices.ContainsFunc(c.Status(c.ctx), func(r remote.Report) bool { return r.Snapshot < commit })
	})
	must(t, c.stop(leader))
	for id := range c.configs {
		if id != leader {
			c.restart(id, func(*Config) {})
		}
	}
	c.awaitStatus("the restarted "+other.String()+" to know a leader", func(r remote.Report) bool { return r.ID == other && r.Leader != 0 })
	winner()
	loser()
	c.want("lock", "")
	c.checkReplay()
}

func TestCompareAndSwapOfTheLargestValues(t *testing.T) {
	slow.Test(t, "sends large values")
	t.Parallel()
	c := startCluster(t, 2, Config{})
	key, old := strings.Repeat("k", wire.MaxKey), ""
	for _, letter := range []string{"a", "b"} {
		op := kv.Op{Kind: kv.CompareAndSwap, Key: key, Old: old, Value: strings.Repeat(letter, wire.MaxValue)}
		for try, want := range []bool{true, false} {
			if r, err := c.Do(c.ctx, op); err != nil || r.Swapped != want {
				t.Fatalf("try %d of a swap to 1 MiB of %q: swapped = %v, error %v; want %v and no error", try+1, letter, r.Swapped, err, want)
			}
		}
		old = op.Value
	}
	c.want(key, old)
}
