package sim

import (
	"fmt"
	"strconv"
	"testing"

	"raftarium/kv/client"
	"raftarium/kv/server"
	"raftarium/tests/exercises/reference/service"
)

// A wrong result of a retry would make a client count twice, or not at all.
func TestCounterOfCompareAndSwapsIsExact(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c := Test(t, Seed(seed), Set("loss", "15%"), Set("duplicate", "20%"), Set("snapshot", "200"))
			a, b := c.Client(), c.Client()
			value := ""
			for round := range 20 {
				if round%5 == 4 {
					c.Partition(c.Leader())
				}
				next := strconv.Itoa(round)
				first := a.StartCompareAndSwap("n", value, next)
				second := b.CompareAndSwap("n", value, next)
				if first.Wait(); first.Swapped() == second {
					t.Fatalf("round %d: both clients got swapped = %t, want exactly one successful swap", round, second)
				}
				c.Heal()
				value = next
			}
			if got := a.Get("n"); got != value {
				t.Errorf("after 20 rounds, the counter is %q, want %q", got, value)
			}
		})
	}
}

func TestCompareAndSwapNeedsAnOptIn(t *testing.T) {
	for status, option := range map[string]Option{
		"kv.ServerStatus": Service(service.Server(), client.Implementation()),
		"kv.ClientStatus": Service(server.Implementation(), service.Client()),
	} {
		c, err := New(option)
		if err != nil {
			t.Fatalf("creating a cluster without the opt-in in %s: %v", status, err)
		}
		ck, err := c.Client()
		if err != nil {
			t.Fatalf("creating a client without the opt-in in %s: %v", status, err)
		}
		_, err = ck.CompareAndSwap(t.Context(), "x", "", "1")
		contains(t, "CompareAndSwap's error without the opt-in in "+status, err, "has no compare-and-swap", status, "had no effect")
	}
}
