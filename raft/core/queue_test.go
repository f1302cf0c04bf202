package core

import "testing"

func TestAQueueKeepsItsOrderAndReusesItsMemory(t *testing.T) {
	for _, backlog := range []int{0, 1, 5} {
		var q queue[int]
		for i := range 1000 {
			q.push(i)
			if i < backlog {
				continue
			}
			if oldest := q.all()[0]; oldest != i-backlog {
				t.Fatalf("backlog %v, after pushing %v: the oldest item is %d, want %d", backlog, i, oldest, i-backlog)
			}
			q.drop(1)
		}
		if cap(q.items) > 32 {
			t.Errorf("a backlog of %d items takes room for %d, want at most 32", backlog, cap(q.items))
		}
	}
}
