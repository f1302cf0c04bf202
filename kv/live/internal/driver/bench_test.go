//go:build !js

package driver

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"raftarium/kv"
)

// BenchmarkOperations is for profiles and allocations: three servers and 64 clients share
// one process. tests/peers/service measures the speed.
func BenchmarkOperations(b *testing.B) {
	c := startCluster(b, 3, Config{})
	for _, op := range []kv.Op{{Kind: kv.Put, Value: strings.Repeat("v", 256)}, {Kind: kv.Get}} {
		b.Run(op.Kind.String(), func(b *testing.B) {
			b.ReportAllocs()
			var started atomic.Int64
			var workers sync.WaitGroup
			for i := range 64 {
				client, op := c.newClient(), op
				op.Key = fmt.Sprint("key", i)
				workers.Go(func() {
					for started.Add(1) <= int64(b.N) {
						if _, err := client.Do(c.ctx, op); err != nil {
							b.Errorf("%v of %s: %v", op.Kind, op.Key, err)
							return
						}
					}
				})
			}
			workers.Wait()
		})
	}
}
