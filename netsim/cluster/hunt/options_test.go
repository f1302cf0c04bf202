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
			if want := "a run must have 1 to 25 servers"; err == nil || !strings.Contains(err.Error(), want) {
				t.Fatalf("%d servers, seed %d: got the error %v from Try, want one containing %q", servers, seed, err, want)
			}
		}
	}
}

func TestSizesOutOfRangeAreRefused(t *testing.T) {
	for _, c := range []struct {
		name    string
		options Options
		want    string
	}{
		{"too many servers", Options{Servers: 1 << 30, For: time.Minute}, "1 to 25 servers"},
		{"negative clients", Options{Servers: 3, Clients: -1, For: time.Minute}, "0 to 100 clients"},
		{"too many clients", Options{Servers: 3, Clients: 1 << 30, For: time.Minute}, "0 to 100 clients"},
		{"negative duration", Options{Servers: 3, For: -time.Minute}, "1000h"},
		{"too long a duration", Options{Servers: 3, For: 1001 * time.Hour}, "1000h"},
	} {
		t.Run(c.name, func(t *testing.T) {
			for seed := range uint64(30) {
				if _, err := Try(cluster.Code{}, c.options, seed); err == nil || !strings.Contains(err.Error(), c.want) {
					t.Fatalf("seed %d: got the error %v from Try, want one containing %q", seed, err, c.want)
				}
				sc := Scenario(c.options, seed)
				err := sc.Check(nil)
				if len(sc.Steps) > 0 {
					t.Fatalf("seed %d: Scenario has %d steps, want none for invalid options: %+v", seed, len(sc.Steps), sc.Steps)
				}
				if err == nil || !strings.Contains(err.Error(), c.want) {
					t.Fatalf("seed %d: got the error %v from Check, want one containing %q", seed, err, c.want)
				}
			}
		})
	}
}
