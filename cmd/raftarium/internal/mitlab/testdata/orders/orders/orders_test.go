//go:build go1.25

// Package orders uses each operation whose order the Go runtime chooses at random, and prints the result.
package orders

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	_ "course/raft"
)

func TestOrders(t *testing.T) {
	type key struct {
		name string
		n    any
	}
	var group sync.WaitGroup
	var shared sync.Map
	var lock sync.Mutex
	cond, table, results := sync.NewCond(&lock), map[key]int{}, make(chan int)
	for i := range 20 {
		table[key{"k", i}] = i
		shared.Store(i, i)
		time.AfterFunc(time.Second, func() { fmt.Println("timer", i) })
		group.Go(func() {
			select {
			case <-time.After(time.Second):
				fmt.Println("after", i)
			case <-time.Tick(time.Second):
				fmt.Println("tick", i)
			}
			lock.Lock()
			cond.Wait()
			lock.Unlock()
			runtime.GC() // the runtime runs other goroutines meanwhile
			results <- i
		})
	}
	time.AfterFunc(time.Minute, cond.Broadcast)
	go func(all ...chan int) { group.Wait(); close(all[0]) }(results)
	for i := range results {
		fmt.Println("result", i, rand.IntN(100), rand.N(time.Second))
	}
	for k, v := range maps.Clone(table) {
		fmt.Println("map", k, v)
	}
	fmt.Println(slices.Collect(maps.Keys(table)), slices.Collect(maps.Values(table)))
	shared.Range(func(k, _ any) bool { fmt.Println("shared", k); return true })
}

type mailbox chan any

func poll(in mailbox) (any, bool) {
	select {
	case v, ok := (<-in):
		return v, ok
	default:
		return "empty", false
	}
}

// TestMeanings also passes with go test.
func TestMeanings(t *testing.T) {
	expect := func(want string, got ...any) {
		t.Helper()
		if fmt.Sprint(got) != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
	box, boxes := make(mailbox, 2), make(chan mailbox, 1)
	boxes <- box
	<-boxes <- // a line break
	nil
	sent := 0
fill:
	for {
		select {
		case box <- 7:
			sent++
			continue
		case <-mailbox(nil):
		default:
			break fill
		}
	}
	close(box)
	first, ok := poll(box)
	var second, open = <-box
	third, more := poll(box)
	empty, _ := poll(nil)
	expect("[1 <nil> true 7 true <nil> false empty]", sent, first, ok, second, open, third, more, empty)

	table, visits, last := map[int]bool{1: true, 2: true, 3: true}, 0, 0
	var keys []*int
	for k := range table {
		keys = append(keys, &k)
	}
	for last = range table {
		visits++
		clear(table)
	}
	expect("[6 1 true]", *keys[0]+*keys[1]+*keys[2], visits, last > 0)

	ctx, cancel := context.WithTimeout(context.Background(), 450*time.Millisecond)
	defer cancel()
	began, ticker, timer := time.Now(), time.NewTicker(100*time.Millisecond), time.NewTimer(time.Millisecond)
	<-ctx.Done()
	var ticks []time.Duration
	for at := range ticker.C {
		if ticks = append(ticks, at.Sub(began).Round(100*time.Millisecond)); len(ticks) == 3 {
			break
		}
	}
	expect("[[100ms 500ms 600ms] true false false]", ticks, timer.Stop(), timer.Stop(), timer.Reset(0))
	<-timer.C
}

func TestAddresses(t *testing.T) {
	fmt.Println(slices.Collect(maps.Values(map[*int]int{new(int): 1, new(int): 2})))
}
