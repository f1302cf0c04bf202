package cluster_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func TestSampleOfFormat6ResendsOldMessages(t *testing.T) {
	file, err := os.ReadFile("testdata/format6-resend.txt")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	s := playAndCheck(t, string(file))
	wantNoViolation(t, s.Final())
	expect.Equal(t, "format", s.Scenario().Format(), 6)
	expect.Equal(t, "replies from the session table", s.Stats().AnsweredFromSession, 1)
	expect.Contains(t, "narration", text(s, 0), "The network sends a copy of the only message from C1 to S1", " earlier messages from S1 to S3")
}

func TestResendOnAnUnusedLinkIsRefused(t *testing.T) {
	s := open(t, config(nil), cluster.Options{})
	digest := s.Digest()
	wantRefusal(t, s, "resend s1 -> s2", "s1 has sent no message to s2")
	expect.Equal(t, "digest after the refusal, compared with before", s.Digest(), digest)
}

// A user can resend at any moment, also in a run that was restored from a checkpoint.
func TestResendGivesTheSameRunInClonesAndSavedFiles(t *testing.T) {
	ends := []script.Endpoint{{Server: 1}, {Server: 2}, {Server: 3}, {Client: 1}}
	for seed := range uint64(slow.Count(2, 5)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			cfg := config(func(c *script.Config) { c.Seed, c.Servers, c.Clients, c.Snapshot = seed, 3, 2, 500 })
			s := open(t, cfg, cluster.Options{VerifyMessages: true})
			for range 30 {
				s.Advance(time.Duration(r.IntN(300)) * time.Millisecond)
				for range r.IntN(5) {
					s.Step()
				}
				if r.IntN(3) == 0 {
					original := s
					s = s.Checkpoint()
					original.Advance(50 * time.Millisecond)
				}
				_, _ = s.Act(script.Resend{From: ends[r.IntN(len(ends))], To: ends[r.IntN(len(ends))]}) // some links do not exist
			}
			s.Advance(time.Second)
			var file strings.Builder
			if _, err := s.Scenario().WriteTo(&file); err != nil {
				t.Fatalf("writing the journal: %v", err)
			}
			replay := openText(t, file.String())
			replay.AdvanceTo(s.Now())
			v := replay.Final()
			expect.Equal(t, "the replay's digest, compared with the original's", replay.Digest(), s.Digest())
			if !v.OK() {
				t.Errorf("got the verdict %+v, want no violation for\n%s", v, &file)
			}
			if strings.Count(file.String(), "resend") < 5 {
				t.Errorf("resends in the file: got %v, want at least 5", strings.Count(file.String(), "resend"))
			}
		})
	}
}
