//go:build !js

package driver

import (
	"strconv"
	"testing"

	"raftarium/internal/testutil/released"
)

func TestReleasedRoutesStay(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	c.http(1, "PUT", "/kv/ready", "", 204) // waits for the election, which /healthz doesn't
	for _, route := range released.Lines(t, "route") {
		method, path, want := route[0], route[1], route[2]
		if response, _ := c.exchange(1, method, path, ""); strconv.Itoa(response.StatusCode) != want {
			t.Errorf("%s %s: got %s, but the released server replies with %s", method, path, response.Status, want)
		}
	}
}
