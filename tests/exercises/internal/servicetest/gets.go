package servicetest

import (
	"slices"

	"raftarium/kv"
	"raftarium/tests/exercises/lab"
)

// ExpectTrueResults checks the values in the replies to retried Gets. A server may read the key again, or repeat a
// result that it has saved.
func ExpectTrueResults(r *lab.T) {
	const maxLength = 2
	for _, sequence := range sequences(getInterludes, maxLength) {
		retryGets(newInterludeRun(r.Code.Server, noLogLimit), sequence)
	}
}

// ExpectTrueResultsAfterRestore is like [ExpectTrueResults], with up to maxLength interludes, of which at least one
// restores a snapshot.
func ExpectTrueResultsAfterRestore(r *lab.T, maxLength int) {
	for _, sequence := range sequences(slices.Concat(getInterludes, snapshotInterludes), maxLength) {
		if slices.ContainsFunc(sequence, func(i interlude) bool { return i.restores }) {
			retryGets(newInterludeRun(r.Code.Server, everyEntry), sequence)
		}
	}
}

var getOfY = kv.Op{Kind: kv.Get, Key: "y"}

// readers lists the clients whose Gets are retried, each with the operations that it finished before. They only write to
// z, which nobody reads, so it doesn't matter that exercise 6 may perform a late write again.
var readers = []struct {
	client   kv.ClientID
	finished []kv.Op
	get      kv.Op
	isLost   bool // the first try never reaches the log
}{
	{client: 1, get: getOfX},
	{client: 2, finished: []kv.Op{getOfX}, get: getOfX},
	{client: 3, finished: []kv.Op{put("z", "a")}, get: getOfX},
	{client: 4, finished: []kv.Op{getOfX, {Kind: kv.Append, Key: "z", Value: "b"}}, get: getOfY},
	{client: 6, finished: []kv.Op{getOfY}, get: getOfX},
	{client: 7, finished: []kv.Op{getOfX}, get: getOfX, isLost: true},
	{client: 8, finished: []kv.Op{getOfX}, get: kv.Op{Kind: kv.Get, Key: "missing"}},
	{client: 9, get: kv.Op{Kind: kv.Get, Key: "w"}, isLost: true},
}

var getInterludes = []interlude{
	{description: "writes to x and y and a Get of y, all from C5", play: func(r *interludeRun) {
		r.addOp(bystander, put("x", "b"))
		r.addOp(bystander, kv.Op{Kind: kv.Append, Key: "y", Value: "c"})
		r.addOp(bystander, getOfY)
	}},
	{description: "entries with late copies of those clients' older operations", play: func(r *interludeRun) { r.addCopies(r.finished...) }},
	{description: "late copies of those clients' older requests", play: func(r *interludeRun) {
		r.catchUp()
		r.request(r.finished...)
	}},
	{description: "entries with retries of those Gets", play: func(r *interludeRun) { r.addCopies(r.outstanding...) }},
	{description: "retries of those Gets", play: func(r *interludeRun) { r.request(r.outstanding...) }},
}

// retryGets commits the readers' Gets, plays the interludes, and retries each Get.
func retryGets(r *interludeRun, sequence []interlude) {
	r.addOp(bystander, put("x", "old x"))
	r.addOp(bystander, put("y", "old y"))
	r.addOp(bystander, put("w", "old w"))
	for _, reader := range readers {
		for _, op := range reader.finished {
			r.finished = append(r.finished, r.addOp(reader.client, op))
		}
	}
	r.had = []string{"older operations from several clients"}
	r.catchUp()
	r.saveOffer(r.server, 0)

	r.addOp(bystander, put("x", "new x"))
	r.addOp(bystander, put("y", "new y"))
	r.addOp(bystander, put("w", ""))
	for _, reader := range readers {
		get := r.begin(reader.client, reader.get)
		r.outstanding = append(r.outstanding, get)
		if !reader.isLost {
			r.addCopies(get)
		}
	}
	r.had = append(r.had, "new values for x and y, an empty value for w, and one unanswered Get from each of those clients")
	r.play(sequence)

	// Catch up first. A lagging server would propose the retries, and their entries could repair a wrong saved result.
	r.catchUp()
	r.request(r.outstanding...)
	r.catchUp()
}
