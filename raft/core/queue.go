package core

// queue is a first-in, first-out queue that reuses its memory.
type queue[T any] struct {
	items []T
	head  int // position of the oldest item
}

// all returns the items, oldest first. The result is valid until the next push.
func (q *queue[T]) all() []T { return q.items[q.head:] }

func (q *queue[T]) push(v T) {
	if len(q.items) == cap(q.items) && q.head > len(q.items)/2 {
		q.items = q.items[:copy(q.items, q.items[q.head:])]
		q.head = 0
	}
	q.items = append(q.items, v)
}

// drop removes the k oldest items.
func (q *queue[T]) drop(k int) {
	q.head += k
	if q.head == len(q.items) {
		q.items, q.head = q.items[:0], 0
	}
}

func (q *queue[T]) clone() queue[T] {
	return queue[T]{items: append([]T(nil), q.all()...)}
}
