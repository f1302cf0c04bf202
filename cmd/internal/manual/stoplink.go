package manual

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
)

// stopLink is the destination of a link such as ../scenarios/lesson-6.txt#step=3&view=logs.
type stopLink struct {
	scenario scenarios.Scenario
	values   url.Values
}

// parseStopLink reads the destination of a link in a file. ok is false if it is neither a scenario of the
// library nor one of the book.
func (b *builder) parseStopLink(destination, file string) (l stopLink, ok bool) {
	target, fragment, _ := strings.Cut(destination, "#")
	target = path.Join(path.Dir(file), target)
	l.values, _ = url.ParseQuery(fragment) // the tests of the docs find a wrong one

	switch folder, name := path.Split(target); {
	case folder == "docs/scenarios/":
		l.scenario, ok = scenarios.Find(name)
	case folder == "docs/book/" && path.Ext(name) == ".txt":
		text, err := fs.ReadFile(b.source, target)
		l.scenario = scenarios.New(name, string(text))
		ok = err == nil
	}
	return l, ok
}

// step returns the stop that the link names, or 0.
func (l stopLink) step() int {
	step, _ := strconv.Atoi(l.values.Get("step"))
	return step
}

// figure returns the request for the figure of the link. Its direction has no beats yet.
func (l stopLink) figure() (r article.Request, err error) {
	for key := range l.values {
		if !slices.Contains([]string{"step", "view", "servers", "without", "default"}, key) {
			return r, fmt.Errorf("found the key %q, want step, view, servers, without or default", key)
		}
	}

	var d article.Direction
	r = article.Request{Moment: article.Moment{Step: l.step()}, Without: l.values.Get("without"), Form: article.Poster}
	if r.View, d.Plain, err = parseView(cmp.Or(l.values.Get("view"), "cluster,logs")); err != nil {
		return r, err
	}
	if l.values.Has("servers") {
		d.Servers, err = parseServers(l.values.Get("servers"))
	}
	return article.Direct(r, &d), err
}

func parseServers(text string) (ids []int, err error) {
	for name := range strings.SplitSeq(text, ",") {
		number, isServer := strings.CutPrefix(name, "s")
		id, err := strconv.Atoi(number)
		if err != nil || !isServer {
			return nil, fmt.Errorf("found the server %q, want a list such as servers=s1,s7", name)
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// parseView reads the names of the parts of a figure, with commas between them.
func parseView(text string) (v article.View, plain bool, err error) {
	parts := map[string]*bool{
		"cluster": &v.Cluster, "logs": &v.Logs, "service": &v.Service, "time": &v.Time,
		"commit": &v.Commit, "values": &v.Values, "sessions": &v.Sessions, "ticks": &v.Ticks,
		"plain": &plain, "votes": &v.Refusals, "replies": &v.Accepted,
	}
	for name := range strings.SplitSeq(text, ",") {
		if parts[name] == nil {
			return v, plain, fmt.Errorf("found the view %q, want one of %s", name, strings.Join(slices.Sorted(maps.Keys(parts)), ", "))
		}
		*parts[name] = true
	}
	if !v.Cluster && !v.Logs && !v.Service && !v.Time {
		return v, plain, errors.New("the view has only details of the logs: add logs to it, as in view=logs,commit")
	}
	v.Refusals = v.Refusals || v.Accepted
	return v, plain, nil
}
