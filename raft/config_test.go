package raft_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

func configs() []raft.Config {
	return []raft.Config{
		{},
		{Voters: []raft.ID{1}},
		{Voters: []raft.ID{1, 2, 300}, Learners: []raft.ID{4}},
		{Voters: []raft.ID{1, 2}, Outgoing: []raft.ID{2, 3, 65535}, Learners: []raft.ID{3}},
	}
}

func TestConfigSurvivesEncodingAndIsRefusedIfTruncated(t *testing.T) {
	for _, c := range configs() {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			got, err := raft.DecodeConfig(c.AppendTo(nil))
			if err != nil {
				t.Fatalf("DecodeConfig: %v", err)
			}
			expect.DeepEqual(t, "decoded configuration", got, c)
			expect.Equal(t, "decoded.Equal(original)", got.Equal(&c), true)
			b := c.AppendTo(nil)
			for n := range b {
				if got, err := raft.DecodeConfig(b[:n]); err == nil {
					t.Errorf("the first %d of %d bytes were decoded as %+v, want an error", n, len(b), got)
				}
			}
		})
	}
}

func TestAnErrorInAConfigurationNamesTheFieldAndTheOffset(t *testing.T) {
	for in, want := range map[string]string{
		"":                     "voters at byte 0",
		"\x01\x01\x00":         "learners at byte 3",
		"\x7f\x01":             "voters at byte 0: are more than",
		"\x01\xff\xff\x07\x00": "voters at byte 1: there is no server 131071",
		"\x00\x00\x00x":        "end at byte 3: unread bytes: 1",
	} {
		if _, err := raft.DecodeConfig([]byte(in)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("DecodeConfig(%q): the error is %v, want %q in it", in, err, want)
		}
	}
}

func TestCheckRejectsInvalidConfigurations(t *testing.T) {
	many := make([]raft.ID, raft.MaxServers+1)
	for i := range many {
		many[i] = raft.ID(i + 1)
	}
	for _, c := range []struct {
		config raft.Config
		want   string
	}{
		{raft.Config{Voters: []raft.ID{1, 2}, Outgoing: []raft.ID{1, 3}, Learners: []raft.ID{3, 4}}, ""},
		{raft.Config{Learners: []raft.ID{1}}, "no voters"},
		{raft.Config{Voters: []raft.ID{2, 1}}, "s1 is listed after s2"},
		{raft.Config{Voters: []raft.ID{1}, Outgoing: []raft.ID{3, 3}}, "s3 is listed after s3"},
		{raft.Config{Voters: []raft.ID{0, 1}}, "server 0 is not valid"},
		{raft.Config{Voters: []raft.ID{1, 2}, Learners: []raft.ID{2}}, "s2 is a voter and a learner"},
		{raft.Config{Voters: many}, "26 servers; the maximum is 25"},
		{raft.Config{Voters: many[:20], Outgoing: many[1:]}, "26 servers"},
	} {
		switch err := c.config.Check(); {
		case c.want == "" && err != nil:
			t.Errorf("Check(%+v) = %v, want nil", c.config, err)
		case c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)):
			t.Errorf("Check(%+v): the error is %v, want %q in it", c.config, err, c.want)
		}
	}
}

func TestConfigReportsItsMembersAndVoters(t *testing.T) {
	for i, want := range []string{"", "s1", "s1 s2 s300 + s4", "s2 s3 s65535 and s1 s2 + s3"} {
		expect.Equal(t, fmt.Sprintf("String() of %+v", configs()[i]), configs()[i].String(), want)
	}
	c := configs()[3]
	expect.DeepEqual(t, fmt.Sprintf("Members() of %+v", c), c.Members(), []raft.ID{1, 2, 3, 65535})
	for id, want := range map[raft.ID]bool{1: true, 3: true, 4: false} {
		expect.Equal(t, fmt.Sprintf("IsVoter(%v) of %+v", id, c), c.IsVoter(id), want)
	}
}

func FuzzDecodeConfig(f *testing.F) {
	for _, c := range configs() {
		f.Add(c.AppendTo(nil))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		c, err := raft.DecodeConfig(b)
		if err != nil {
			return
		}
		if again := c.AppendTo(nil); !bytes.Equal(again, b) {
			t.Fatalf("%x was read as %v, which is written as %x; want the same bytes", b, &c, again)
		}
	})
}
