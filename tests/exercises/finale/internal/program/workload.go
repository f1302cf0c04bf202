//go:build !js || !viz

package program

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"

	"raftarium/kv"
	"raftarium/tests/exercises/finale/internal/driver"
)

const (
	testClients   = 8
	appendsPerKey = 100 // a client then takes a new key, because long values would slow the cluster
)

// workload is the clients of the command test. Each appends the numbers 1, 2, 3 and so on to its own keys.
type workload struct {
	confirmed atomic.Int64 // the number of confirmed Appends
	finishing atomic.Bool
	running   sync.WaitGroup
	finished  atomic.Int64 // the number of clients that have read their keys

	lock   sync.Mutex // protects damage
	damage damage
}

// start starts the clients. They call failed with an error that ends one of them.
func (w *workload) start(ctx context.Context, c driver.Cluster, code kv.ClientImplementation, failed func(error)) {
	for number := range testClients {
		w.running.Go(func() {
			err := catchPanic(func() error { return w.work(ctx, c, &losesFirstResult{Client: code.New()}, number) })
			if err != nil {
				failed(fmt.Errorf("a client has stopped: %w", err))
			}
		})
	}
}

// work appends until the workload finishes, and then reads all keys of this client. It never abandons an Append,
// so each one is confirmed.
func (w *workload) work(ctx context.Context, c driver.Cluster, machine kv.Client, number int) error {
	client, err := driver.Connect(ctx, c, machine)
	if err != nil {
		return err
	}
	key := func(i int) string { return fmt.Sprintf("%c%d", 'a'+number, i) }

	var appended [][]string // for each key
	for count := 0; !w.finishing.Load(); count++ {
		if count%appendsPerKey == 0 {
			appended = append(appended, nil)
		}
		last := len(appended) - 1
		word := fmt.Sprint(count + 1)
		if _, err := client.Do(ctx, kv.Op{Kind: kv.Append, Key: key(last), Value: word + " "}); err != nil {
			return err
		}
		appended[last] = append(appended[last], word)
		w.confirmed.Add(1)
	}

	for i, words := range appended {
		value, err := client.Do(ctx, kv.Op{Kind: kv.Get, Key: key(i)})
		if err != nil {
			return err
		}
		w.lock.Lock()
		w.damage.add(key(i), words, strings.Fields(value))
		w.lock.Unlock()
	}
	w.finished.Add(1)
	return nil
}

// losesFirstResult is a client that never gets the first reply with the status OK. A crash loses such a
// reply only by chance, and without one the test might not need the session table.
type losesFirstResult struct {
	kv.Client
	lost bool
}

func (c *losesFirstResult) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if d, ok := ev.(*kv.ClientDeliver); ok && d.Reply.Status == kv.OK && !c.lost {
		c.lost = true
		return
	}
	c.Client.Step(ev, out)
}
