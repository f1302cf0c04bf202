package hunt

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
)

func TestTryRefusesAClusterWithoutServers(t *testing.T) {
	for _, servers := range []int{0, -1} {
		for seed := range uint64(30) {
			_, err := Try(cluster.Code{}, Options{Servers: servers, For: 10 * time.Second}, seed)
			if want := "a run has 1 to 25 servers"; err == nil || !strings.Contains(err.Error(), want) {
				t.Fatalf("%d servers, seed %d: got %v, want %q", servers, seed, err, want)
			}
		}
	}
}
