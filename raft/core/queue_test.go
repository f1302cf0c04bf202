package core

import (
	"fmt"
	"testing"
)

func TestAQueueKeepsItsOrderAndReusesItsMemory(t *testing.T) {
	for _, backlog := range []int{0, 1, 5} {
		t.Run(fmt.Sprint("backlog of ", backlog), func(t *testing.T) {
			var q queue[int]
			for i := range 1000 {
				q.push(i)
				if i < backlog {
					continue
				}
				if oldest := q.all()[0]; oldest != i-backlog {
					t.Fatalf("after pushing 0 to %d, the oldest item is %d, want %d", i, oldest, i-backlog)
				}
				q.drop(1)
			}
			if cap(q.items) > 32 {
				t.Errorf("after 1000 pushes, the capacity is %d items, want at most 32 because dropped slots are reused", cap(q.items))
			}
		})
	}
}
