package library

import "testing"

func TestTheTitleOfTheResultsMarksAPoorMatch(t *testing.T) {
	const closest = "No direct answer. Closest:"
	l := New(nil, "")
	for query, poor := range map[string]bool{"what is a term": false, "leader metrics in Grafana": true} {
		switch title := l.results(query).Title; {
		case poor && title != closest:
			t.Errorf("the results of the off-topic query %q have the title %q, want %q", query, title, closest)
		case !poor && title == closest:
			t.Errorf("the results of %q have the title %q, want that of a direct answer", query, title)
		}
	}
}
