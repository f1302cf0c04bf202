package sim

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/internal/driver"
)

// appendWithLostReply is the manual's example of exactly once.
func appendWithLostReply(t TB, c *TestCluster) {
	client := c.Client()
	c.Do("lose reply %v", client)
	client.Append("x", "a") // times out, and retries
	if got := client.Get("x"); got != "a" {
		t.Errorf("x is %q", got)
	}
}

func TestTheManualsLostReplyFailsOnlyWithoutTheSessionTable(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir()) // a failed test saves its run
	for seed := range uint64(10) {
		for _, without := range []string{"none", "session-table"} {
			log := new(recorder)
			c := Test(log, Seed(seed), Set("without", without))

			_ = driver.Catch(func() { appendWithLostReply(log, c) }) // the log has the error
			log.cleanup()

			what := fmt.Sprintf("seed %d, without %s, with the log %q", seed, without, log)
			expect.Equal(t, what+": failed", log.failed, without != "none")
			expect.Equal(t, what+": names the property", strings.Contains(log.String(), "exactly once is violated"), without != "none")
		}
	}
}

func TestTheManualShowsTheLostReplyThatIsTested(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatalf("reading the example: %v", err)
		}
		return strings.ReplaceAll(string(text), "\r", "")
	}
	_, body, _ := strings.Cut(read("exactlyonce_test.go"), "c *TestCluster) {\n")
	body, _, _ = strings.Cut(body, "\n}\n")
	expect.Equal(t, "go-api.md contains\n"+body+"\n", strings.Contains(read("../../docs/go-api.md"), body), true)
}
