package library

import "testing"

func TestTheTitleOfTheResultsMarksAPoorMatch(t *testing.T) {
	const closest = "No direct answer. Closest:"
	l := New(nil, "")
	for query, poor := range map[string]bool{"what is a term": false, "leader metrics in Grafana": true} {
		if title := l.results(query).Title; (title == closest) != poor {
			t.Errorf("the results of %q have the title %q; it marks a poor match: got %v, want %v", query, title, !poor, poor)
		}
	}
}
