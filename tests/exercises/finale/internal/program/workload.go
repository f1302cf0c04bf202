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
	testClients = 8
	// appendsPerKey is how often a client appends before switching keys, because long values would slow the cluster.
	appendsPerKey = 100
)

// workload runs the `test` command's clients. Each appends 1, 2, 3 and so on to its own keys.
type workload struct {
	confirmed atomic.Int64 // the number of confirmed Appends
	finishing atomic.Bool
	running   sync.WaitGroup
	finished  atomic.Int64 // the number of clients that have read their keys

	lock          sync.Mutex // guards discrepancies
	discrepancies discrepancies
}

// start launches the clients. Any that stops with an error passes it to failed.
func (w *workload) start(ctx context.Context, c driver.Cluster, code kv.ClientImplementation, failed func(error)) {
	for number := range testClients {
		w.running.Go(func() {
			err := catchPanic(func() error { return w.runClient(ctx, c, &losesFirstResult{Client: code.New()}, number) })
			if err != nil {
				failed(fmt.Errorf("a client has stopped: %w", err))
			}
		})
	}
}

// runClient appends until w.finishing is set, then reads back its keys. It never abandons an Append, so all of them are
// confirmed.
func (w *workload) runClient(ctx context.Context, c driver.Cluster, machine kv.Client, number int) error {
	client, err := driver.Connect(ctx, c, machine)
	if err != nil {
		return err
	}
	key := func(i int) string { return fmt.Sprintf("%c%d", 'a'+number, i) }

	var appended [][]string // the words appended to each key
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
		w.discrepancies.add(key(i), words, strings.Fields(value))
		w.lock.Unlock()
	}
	w.finished.Add(1)
	return nil
}

// losesFirstResult wraps a client and drops its first OK reply. Crashes lose such replies only by chance, so the test
// might otherwise never exercise the session table.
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
