package cluster_test

import (
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func TestSampleOfFormat6ResendsOldMessages(t *testing.T) {
	file, err := os.ReadFile("testdata/format6-resend.txt")
	if err != nil {
		t.Fatal(err)
	}
	s := meets(t, string(file))
	if v := s.Final(); !v.OK() || s.Scenario().Format() != 6 || len(s.Skipped()) > 0 {
		t.Errorf("format %d, skipped %v, verdict %+v", s.Scenario().Format(), s.Skipped(), v)
	}
	if n := s.Stats().AnsweredFromSession; n != 1 {
		t.Errorf("the session table answered %d requests, want the second copy", n)
	}
	for _, want := range []string{"The network sends a copy of the only message from C1 to S1", " earlier messages from S1 to S3"} {
		if got := text(s, 0); !strings.Contains(got, want) {
			t.Errorf("the narration lacks %q:\n%s", want, got)
		}
	}
}

func TestResendOnAnUnusedLinkIsRefused(t *testing.T) {
	s := open(t, config(nil), cluster.Options{})
	digest := s.Digest()
	if _, err := s.Do("resend s1 -> s2"); err == nil || !strings.Contains(err.Error(), "s1 has sent no message to s2") || s.Digest() != digest {
		t.Errorf("got %v", err)
	}
}

// A user can resend at any moment, also in a run that was restored from a checkpoint.
func TestResendGivesTheSameRunInClonesAndSavedFiles(t *testing.T) {
	ends := []script.Endpoint{{Server: 1}, {Server: 2}, {Server: 3}, {Client: 1}}
	for seed := range uint64(slow.Count(2, 5)) {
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
			t.Fatal(err)
		}
		replay := openText(t, file.String())
		replay.AdvanceTo(s.Now())
		if v := replay.Final(); replay.Digest() != s.Digest() || !v.OK() || strings.Count(file.String(), "resend") < 5 {
			t.Errorf("seed %d: digests %x and %x, verdict %+v:\n%s", seed, s.Digest(), replay.Digest(), v, &file)
		}
	}
}
