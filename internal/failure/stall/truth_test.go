package stall

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This test reads the text of a description as a user would, and checks each of its clauses against the log of
// the run. A clause without a claim in claims_test.go fails it.

func TestEachSentenceIsTrueOfItsRun(t *testing.T) {
	used := map[string]bool{}
	for seed := range uint64(slow.Count(100, 300)) {
		passed := t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			b, text := randomBug(random), randomScenario(random)
			r := play(t, b, text, check.Violation{Property: check.Progress, Server: pick[raft.ID](random, raft.None, raft.None, 2)})
			if len(r.sections) == 0 {
				t.Errorf("got no description, want one for:\n%v", text)
			}
			for _, section := range r.sections {
				if untrue := r.untrueClause(section, used); untrue != "" {
					t.Fatalf("%v\n\ndescription:\n%v\nscenario:\n%v", untrue, r.text(), text)
				}
			}
		})
		if !passed {
			return
		}
	}
	if want := len(claims) / 2; len(used) < want && !subtests.Filtered() {
		t.Errorf("the runs cover %d of the %d sentence patterns in claims_test.go, want at least %d", len(used), len(claims), want)
	}
}

// claim is the meaning of the clauses that match a pattern. In the pattern, N is a number or a range of counts,
// TIMES a count in words, T a time, S a server, and * any text. holds gets their values in this order.
type claim struct {
	pattern string
	holds   func(c *reading, v values) bool
}

var expressions = map[string]*regexp.Regexp{}

func (c *claim) expression() *regexp.Regexp {
	if expressions[c.pattern] == nil {
		parts := map[string]string{
			"N": `(\d+(?: to \d+)?)`, "TIMES": `(once|twice|\d+(?: to \d+)? times)`, "T": `(\d+\.\d{3}s)`, "S": `(S\d+)`, "C": `(C\d+)`,
			"ALL": `(the only request|both|all \d+(?: to \d+)?)`, "*": `(.*)`,
		}
		text := regexp.MustCompile(`\b(N|TIMES|T|S|C|ALL)\b|\*`).ReplaceAllStringFunc(c.pattern, func(part string) string { return parts[part] })
		expressions[c.pattern] = regexp.MustCompile("^" + text + "$")
	}
	return expressions[c.pattern]
}

// values are the variable parts of a clause.
type values []string

var digits = regexp.MustCompile(`\d+`)

func (v values) number(i int) int {
	n, _ := strconv.Atoi(digits.FindString(v[i]))
	return n
}

func (v values) server(i int) raft.ID { return raft.ID(v.number(i)) }

func (v values) index(i int) raft.Index { return raft.Index(v.number(i)) }

func (v values) term(i int) raft.Term { return raft.Term(v.number(i)) }

func (v values) time(i int) netsim.Time {
	d, _ := time.ParseDuration(v[i])
	return netsim.Time(d)
}

// isTime reports whether a time is the stated one, which has only milliseconds.
func (v values) isTime(i int, t netsim.Time) bool { return t >= v.time(i) && t < v.after(i) }

// after returns the first time that is later than the stated one for sure.
func (v values) after(i int) netsim.Time { return v.time(i).Add(time.Millisecond) }

// counts reports whether a count is the stated one, or within the stated range.
func (v values) counts(i, n int) bool {
	text := strings.NewReplacer("once", "1", "the only", "1", "twice", "2", "both", "2").Replace(v[i])
	bounds := values(digits.FindAllString(text, -1))
	return n >= bounds.number(0) && n <= bounds.number(len(bounds)-1)
}

// reading is the context of a clause.
type reading struct {
	*run
	from netsim.Time // start of the counts
	// The subject of the section sends the requests that its rows count, and gets their replies.
	subject            netsim.NodeID
	isRequest, isReply func(*netsim.Record) bool
	leaderTerm         raft.Term
	lastEvent          netsim.EventID // of a leadership that has ended
	operation          cluster.Completion

	row raft.ID // the server of the present row
}

// untrueClause returns a clause of a section that is not true, or "".
func (r *run) untrueClause(section Section, used map[string]bool) (untrue string) {
	// The counts begin at the last "since" of the heading, or else at the start of a leadership. They begin at
	// some event within that millisecond.
	starts := regexp.MustCompile(`(?:[Ss]ince|from) (\d+\.\d{3}s)`).FindAllStringSubmatch(section.Heading, -1)
	candidates := []netsim.Time{0}
	if len(starts) > 0 {
		stated := values(starts[len(starts)-1][1:])
		candidates[0] = stated.time(0)
		for _, e := range r.events {
			if stated.isTime(0, e.At) {
				candidates = append(candidates, e.At)
			}
		}
	}
	for _, from := range slices.Compact(candidates) {
		c := reading{run: r, from: from}
		if untrue = c.read(section, used); untrue == "" {
			break
		}
	}
	return untrue
}

func (c *reading) read(section Section, used map[string]bool) string {
	untrue := func(text, separator string) string {
		for _, clause := range strings.Split(text, separator) {
			i := slices.IndexFunc(claims, func(cl claim) bool { return cl.expression().MatchString(clause) })
			if i < 0 {
				return fmt.Sprintf("the clause %q matches no pattern in claims_test.go, want one that checks it", clause)
			}
			used[claims[i].pattern] = true
			if !claims[i].holds(c, claims[i].expression().FindStringSubmatch(clause)[1:]) {
				return fmt.Sprintf("the clause %q is false for this run, counting from %v (checked by %#q in claims_test.go)", clause, Time(c.from), claims[i].pattern)
			}
		}
		return ""
	}

	if problem := untrue(section.Heading, ". "); problem != "" {
		return "in a heading, " + problem
	}
	for _, row := range section.Rows {
		if row.Label == "" {
			if problem := untrue(row.Text, ". "); problem != "" {
				return problem
			}
		}
		for _, c.row = range serversIn(row.Label) {
			if problem := untrue(strings.Replace(row.Text, ", and never replied", "; never replied", 1), "; "); problem != "" {
				return fmt.Sprintf("in the row of S%d, %s", c.row, problem)
			}
		}
	}
	return ""
}

// serversIn returns the servers that a text names.
func serversIn(text string) (ids []raft.ID) {
	for _, series := range regexp.MustCompile(`S\d+(-S\d+)?`).FindAllString(text, -1) {
		ends := values(strings.Split(series, "-"))
		for id := ends.server(0); id <= ends.server(len(ends)-1); id++ {
			ids = append(ids, id)
		}
	}
	return ids
}

type records []*netsim.Record

func (list records) where(wanted func(*netsim.Record) bool) (some records) {
	for _, r := range list {
		if wanted(r) {
			some = append(some, r)
		}
	}
	return some
}

func (list records) arrived() records {
	return list.where(func(r *netsim.Record) bool { return r.Kind == netsim.Delivery })
}

func (list records) missing() records {
	return list.where(func(r *netsim.Record) bool { return r.Kind != netsim.Delivery })
}

// steps counts the events that have sent the messages.
func (list records) steps() int {
	causes := map[netsim.EventID]bool{}
	for _, r := range list {
		causes[r.Cause] = true
	}
	return len(causes)
}

// payloads returns the payloads of one type.
func payloads[T any](list records) (some []T) {
	for _, r := range list {
		if payload, ok := r.Payload.(T); ok {
			some = append(some, payload)
		}
	}
	return some
}

func ofKind(kinds ...raft.MessageKind) func(*netsim.Record) bool {
	return func(r *netsim.Record) bool {
		m, ok := r.Payload.(raft.Message)
		return ok && slices.Contains(kinds, m.Kind())
	}
}

func (c *reading) sentBy(node netsim.NodeID) records {
	return records(c.messages).where(func(r *netsim.Record) bool { return r.Peer == node && r.Sent >= c.from })
}

// requests returns the subject's requests to the server of the row. A row says what a follower got, so all
// messages of a leader count that have arrived since the start of the counts.
func (c *reading) requests() records {
	return records(c.messages).where(func(r *netsim.Record) bool {
		reachedFollower := ofKind(raft.KindAppendEntries, raft.KindInstallSnapshot)(r) && r.Kind == netsim.Delivery && r.At >= c.from
		counts := r.Sent >= c.from || reachedFollower
		return counts && r.Peer == c.subject && r.Node == netsim.NodeID(c.row) && c.isRequest(r)
	})
}

// replies returns the replies of the row's server since it got one of the requests.
func (c *reading) replies() records {
	arrived := c.requests().arrived()
	return c.sentBy(netsim.NodeID(c.row)).where(func(r *netsim.Record) bool {
		follows := slices.ContainsFunc(arrived, func(request *netsim.Record) bool { return request.ID <= r.Cause })
		return r.Node == c.subject && c.isReply(r) && follows
	})
}

// allReplies returns the replies of all servers that have reached the subject.
func (c *reading) allReplies() (all records) {
	for c.row = 1; int(c.row) < len(c.states[0].servers); c.row++ {
		all = append(all, c.replies().arrived()...)
	}
	return all
}

func (c *reading) server(id raft.ID) *cluster.ServerView {
	i := slices.IndexFunc(c.view.Servers, func(s cluster.ServerView) bool { return s.ID == id })
	if i < 0 {
		return nil
	}
	return &c.view.Servers[i]
}

func (c *reading) status(id raft.ID) *raft.Status { return &c.server(id).Raft }

func (c *reading) subjectStatus() *raft.Status { return c.status(raft.ID(c.subject)) }

// ever reports whether some event from one time up to another has changed a server as wanted.
func (c *reading) ever(from, to netsim.Time, id raft.ID, wanted func(before, after cluster.Glance) bool) bool {
	for i := 1; i < len(c.states); i++ {
		if s := &c.states[i]; s.at >= from && s.at < to && wanted(c.states[i-1].servers[id], s.servers[id]) {
			return true
		}
	}
	return false
}

// ranOut counts the timeouts of a node after a time.
func (c *reading) ranOut(node netsim.NodeID, after netsim.Time, wanted func(key uint64) bool) (n int) {
	for _, e := range c.events {
		if e.Kind == netsim.Timer && e.Node == node && e.At > after && wanted(e.Key) {
			n++
		}
	}
	return n
}

// aboutLeader makes a leader the subject.
func (c *reading) aboutLeader(id raft.ID, term raft.Term) {
	c.subject, c.leaderTerm = netsim.NodeID(id), term
	until := never
	for i := 1; i < len(c.states); i++ {
		if now := c.states[i].servers[id]; now.Role == raft.Leader && now.Term > term {
			until = min(until, c.states[i].at)
		}
	}
	c.isRequest = func(r *netsim.Record) bool {
		return ofKind(raft.KindAppendEntries, raft.KindInstallSnapshot)(r) && r.Sent < until
	}
	c.isReply = func(r *netsim.Record) bool {
		return ofKind(raft.KindAppendEntriesReply, raft.KindInstallSnapshotReply)(r) && r.Sent < until
	}
}

// aboutClient makes a client the subject, and reports whether it waits. With several operations, the subject is
// the oldest, unless all is set.
func (c *reading) aboutClient(id kv.ClientID, all bool) bool {
	i := slices.IndexFunc(c.waiting, func(op cluster.Completion) bool { return op.Client == id })
	if i < 0 {
		return false
	}
	c.subject, c.operation = raft.MaxServers+netsim.NodeID(id), c.waiting[i]
	c.isRequest = func(r *netsim.Record) bool {
		request := r.Payload.(*kv.Request)
		return all || c.window <= 1 || request.Seq == c.operation.Result.Seq || request.Op.Kind == kv.Register
	}
	c.isReply = func(r *netsim.Record) bool { return c.window <= 1 || c.requestFor(r.Payload.(*kv.Reply)) != nil }
	return true
}

func (c *reading) clientRequests() []*kv.Request {
	return payloads[*kv.Request](c.sentBy(c.subject).where(c.isRequest))
}

// requestFor returns a request of the subject with the number of a reply, or nil.
func (c *reading) requestFor(reply *kv.Reply) *kv.Request {
	for _, request := range c.clientRequests() {
		if request.Seq == reply.Seq {
			return request
		}
	}
	return nil
}
