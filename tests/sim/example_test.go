package sim_test

import (
	"context"
	"errors"
	"fmt"
	"log"

	"raftarium/kv"
	"raftarium/tests/sim"
)

func Example() {
	ctx := context.Background()
	c, err := sim.New(sim.Servers(5), sim.Set("loss", "10%"))
	if err != nil {
		log.Fatal(err)
	}
	ck, err := c.Client()
	if err != nil {
		log.Fatal(err)
	}
	if err := errors.Join(ck.Put(ctx, "x", "a"), c.Do("crash leader"), ck.Append(ctx, "x", "b")); err != nil {
		log.Fatal(err)
	}
	fmt.Println(ck.Get(ctx, "x"))
	// Output: ab <nil>
}

// An Append that times out can still take effect. Wait for the same call again: a second Append
// would be a second operation.
func ExampleCall_Wait() {
	ctx := context.Background()
	c, _ := sim.New()
	ck, _ := c.Client()
	c.Do("crash s1 s2")
	call := ck.StartAppend("x", "a")
	if _, err := call.Wait(ctx); errors.Is(err, kv.ErrMaybe) {
		fmt.Println(err)
		c.Do("restart all")
		call.Wait(ctx)
	}
	fmt.Println(ck.Get(ctx, "x"))
	// Output:
	// c1: "append x a": the wait for the reply timed out after 30s of virtual time (there is no leader; crashed: s1 s2; without a majority: s3; no majority is healthy and connected); the operation may have taken effect
	// a <nil>
}
