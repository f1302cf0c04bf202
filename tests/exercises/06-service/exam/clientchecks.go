package exam

// These checks test clients.

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var getX = kv.Op{Kind: kv.Get, Key: "x"}

// invoke starts a Get of x, and returns the client's first request for it.
func invoke(c *spy.Client) kv.ClientSend {
	before := len(c.Requests)
	c.Step(&kv.Invoke{Op: getX})
	if len(c.Requests) == before && !c.Wait() {
		spy.Fail(spy.Mismatch{
			Mistake:  "a client did not send its operation",
			Had:      "no outstanding operation",
			Got:      "Invoke with a Get of x",
			Expected: "a request to one server",
			Found:    "no request",
			Rule:     "A client must send each new operation to the server that it thinks is the leader. At first, any server will do.",
		})
	}
	return c.Requests[before]
}

// clientAsks checks that a client sends its operation, reports the result and advances Seq.
func clientAsks(r *lab.T) {
	c := spy.FreshClient(r.Code.Client)
	first := invoke(c)
	if req := first.Req; req.Client != 1 || req.Op != getX {
		spy.Fail(spy.Mismatch{
			Mistake:  "a client sent a request with a wrong field",
			Had:      "client ID 1",
			Got:      "Invoke with a Get of x",
			Expected: fmt.Sprintf(`Client 1 and the Op "%+v"`, getX),
			Found:    fmt.Sprintf(`Client %d and the Op "%+v"`, req.Client, req.Op),
			Rule:     "A request's Command must hold the client's ID, the operation's sequence number, and the operation.",
		})
	}

	c.Reply(first, kv.OK, "a")
	if len(c.Results) != 1 || string(c.Results[0].Value) != "a" {
		m := spy.Mismatch{
			Mistake:  "a client did not report the result of its operation",
			Had:      "an outstanding Get of x",
			Got:      `a reply with the Status OK and the Value "a"`,
			Expected: `one element in Done, with the Value "a"`,
			Found:    fmt.Sprintf("%d elements in Done", len(c.Results)),
			Rule:     "When a client gets an OK reply, it must report the result once in out.Done.",
		}
		if len(c.Results) == 1 {
			m.Found = fmt.Sprintf("the Value %q", c.Results[0].Value)
		}
		spy.Fail(m)
	}

	m := spy.Mismatch{
		Mistake: "a client reported a result with the wrong sequence number",
		Had:     fmt.Sprintf("sent a Get of x with Seq %d", first.Req.Seq),
		Got:     "a reply with the Status OK",
		Rule:    "An operation's result must have the same Seq as its request.",
	}
	m.Compare("an element in Done", spy.Is("Seq", c.Results[0].Seq, first.Req.Seq))

	if second := invoke(c); second.Req.Seq <= first.Req.Seq {
		spy.Fail(spy.Mismatch{
			Mistake:  "a client did not give its next operation a higher sequence number",
			Had:      fmt.Sprintf("finished an operation with Seq %d", first.Req.Seq),
			Got:      "another Invoke",
			Expected: fmt.Sprintf("a request with Seq %d", first.Req.Seq+1),
			Found:    fmt.Sprintf("a request with Seq %d", second.Req.Seq),
			Rule:     "A client must give each new operation a higher sequence number, so that a reply can say which operation it answers.",
		})
	}
}

// waitsForOK checks that Lost doesn't complete an operation.
func waitsForOK(r *lab.T) {
	c := spy.FreshClient(r.Code.Client)
	c.Reply(invoke(c), kv.Lost, "")
	m := spy.Mismatch{
		Mistake: "a client reported a result without getting an OK reply",
		Had:     "an outstanding Get of x",
		Got:     "a reply with the Status Lost",
		Rule:    "A client may finish an operation only when it gets a reply with the Status OK.",
	}
	m.Require(len(c.Results) == 0, "nothing in Done", "an element in Done")
}

// repeatsRequest checks that retries carry the same command. It cycles two operations through the servers twice,
// alternating timeouts and refusals.
func repeatsRequest(r *lab.T) {
	const attempts = 7
	c := spy.FreshClient(r.Code.Client)
	for range 2 {
		earlier := len(c.Requests)
		first := invoke(c)
		latest := first
		for attempt := range attempts - 1 {
			expectAttempts(c, first, c.Requests[earlier:])
			if attempt%2 == 1 {
				c.Reply(latest, kv.NotLeader, "")
			}
			c.Wait()
			latest = c.Requests[len(c.Requests)-1]
		}
		expectAttempts(c, first, c.Requests[earlier:])
		c.Reply(latest, kv.OK, "a")
	}
}

// expectAttempts checks the outstanding operation's requests, and all timers so far.
func expectAttempts(c *spy.Client, first kv.ClientSend, requests []kv.ClientSend) {
	m := spy.Mismatch{
		Mistake: "a client sent a request with a wrong field",
		Had:     "an outstanding Get of x, and three servers",
		Got:     "timeouts and refusals",
		Rule:    "Every try of an operation must have the same command. If a client counts its tries, Try must be 1, 2, 3 and so on, starting again for each operation.",
	}
	countsAttempts := slices.ContainsFunc(c.Requests, func(s kv.ClientSend) bool { return s.Req.Try > 0 })
	for i, request := range requests {
		owner := fmt.Sprintf("request %d of the operation", i+1)
		m.Compare(owner, spy.Is("Client", request.Req.Client, 1), spy.Is("Seq", request.Req.Seq, first.Req.Seq), spy.Is("Op", request.Req.Op, getX))
		if countsAttempts {
			m.Compare(owner, spy.Is("Try", request.Req.Try, uint32(i+1)))
		}
	}

	m.Mistake = "a client set its timer with an invalid Min or Max"
	m.Rule = "A client must set both Min and Max. Use Timing.Timeout when sending a request, and Timing.Backoff after a refusal."
	for _, t := range c.Timers {
		isValid := t.Cancel || (0 < t.Min && t.Min <= t.Max)
		m.Require(isValid, "a Min above 0, and a Max of at least Min", fmt.Sprintf("Min %v and Max %v", t.Min, t.Max))
	}
}

// clientRetries checks that timeouts or refusals lead a client to try every server.
func clientRetries(r *lab.T) {
	for _, refused := range []bool{false, true} {
		m := spy.Mismatch{Had: "an outstanding Get of x, and three servers", Got: "no reply to any request"}
		if refused {
			m.Got = "a reply with the Status NotLeader to each request"
		}
		c := spy.FreshClient(r.Code.Client)
		asked := map[raft.ID]bool{invoke(c).To: true}

		const enoughAttempts = 40 // even for a client that picks its servers at random
		for attempt := 0; attempt < enoughAttempts && len(asked) < 3; attempt++ {
			before := len(c.Requests)
			if refused {
				c.Reply(c.Requests[before-1], kv.NotLeader, "")
			}
			m.Mistake = "a client reported a result without getting an OK reply"
			m.Rule = "A client may finish an operation only when it gets a reply with the Status OK."
			m.Require(len(c.Results) == 0, "another request", "an element in Done")

			retried := len(c.Requests) > before || c.Wait()
			m.Mistake = "a client did not try again"
			m.Rule = "A request or its reply can get lost. So a client must set its timer with each request, and try again when the timer fires."
			m.Require(retried, "another request when its timer fires", "no request, and no running timer")
			asked[c.Requests[len(c.Requests)-1].To] = true
		}

		m.Mistake = "a client did not try all servers"
		m.Rule = "Any server can be the leader, so a client must try other servers after timeouts and refusals."
		m.Require(len(asked) >= 3, "requests to all three servers", fmt.Sprintf("requests to only %d of them", len(asked)))
	}
}

// keepsSeq checks that retries keep their sequence number.
func keepsSeq(r *lab.T) {
	c := spy.FreshClient(r.Code.Client)
	first := invoke(c).Req.Seq
	c.Wait()
	c.Reply(c.Requests[len(c.Requests)-1], kv.Lost, "")
	c.Wait()
	for _, retry := range c.Requests {
		if retry.Req.Seq != first {
			spy.Fail(spy.Mismatch{
				Mistake:  "a client gave a retry a new sequence number",
				Had:      fmt.Sprintf("an outstanding Get of x with Seq %d", first),
				Got:      "a timeout, and then a refusal",
				Expected: fmt.Sprintf("Seq %d in each request", first),
				Found:    fmt.Sprintf("a request with Seq %d", retry.Req.Seq),
				Rule:     "All tries of an operation must have the same sequence number. In exercise 7, servers use that number to recognise a retry.",
			})
		}
	}
}

// clientStops checks that a finished operation isn't resent or reported again.
func clientStops(r *lab.T) {
	c := spy.FreshClient(r.Code.Client)
	request := invoke(c)
	c.Reply(request, kv.OK, "a")
	if c.Wait() {
		spy.Fail(spy.Mismatch{
			Mistake:  "a client kept sending a finished operation",
			Had:      "reported the result of its only operation",
			Got:      "ClientTimerFired",
			Expected: "no request",
			Found:    "another request",
			Rule:     "Each request can add an entry to the log. So a client must stop retrying once it has the result: cancel the timer.",
		})
	}

	c.Reply(request, kv.OK, "a")
	if len(c.Results) > 1 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a client reported one operation twice",
			Had:      "reported the result of its only operation",
			Got:      "a second copy of the reply",
			Expected: "nothing in Done",
			Found:    "another element in Done",
			Rule:     "The network can duplicate a reply. So a client must ignore all replies while it has no outstanding operation.",
		})
	}
}
