package script_test

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster/script"
)

func TestPastedLogs(t *testing.T) {
	for _, text := range []string{
		"1 1 2\n1\n-", "112\r\n1\r\n-\r\n", "Server 1: 1, 1, 2\nServer 2: 1\nServer 3:", "(a)\t1\t1\t2\n(b)\t1\t\t\n(c)\t\t\t",
		"| index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | - | - |\n| S3 | | | |",
		"\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\nS3", "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | | | |",
		"s1 = [1,1,2]\n\ns2 = [1]\ns3 = []", "servers 3\nlog s1 1 1 2\nlog s2 1",
	} {
		if g, err := script.ReadLogs(text); err != nil || g.Given.String() != "log s1 1 1 2\nlog s2 1\nlog s3\n" {
			t.Errorf("%q gives %q, %v", text, g, err)
		}
	}
	for _, text := range []string{"1 2\n1", "S1 1 2\nS2 1", "leader: 1 2\nfollower: 1"} {
		if g, err := script.ReadLogs(text); err != nil || g.Given.String() != "log s1 1 2\nlog s2 1\n" {
			t.Errorf("%q gives %q, %v: its first row is no heading", text, g, err)
		}
	}
	for _, text := range []string{"", "hello", "1 x 2", "1 0", "1 -2", "1 - 2", "log s1 x", strings.Repeat("1\n", 26), strings.Repeat("1 ", 101)} {
		if g, err := script.ReadLogs(text); err == nil {
			t.Errorf("%q gives %q", text, g)
		}
	}
}
