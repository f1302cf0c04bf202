package check

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

func TestAWrongStoreShowsTheCorrectValueAndTheReason(t *testing.T) {
	const repeated, missing = "a write was repeated", "a write is missing"
	for stored, want := range map[string]string{
		"ABCC": repeated, "ABAC": repeated, "AC": missing, "AB": missing, "XBC": missing, "old": missing,
		"ACB": "", "ABCX": "",
	} {
		t.Run(stored, func(t *testing.T) {
			p := led()
			for _, op := range []kv.Op{put("x", "old"), put("x", "A"), app("x", "B"), app("x", "C")} {
				p.do(1, 1, op, "")
			}
			p.j.Store(1, &kv.ServerStatus{Applied: raft.Index(p.applied[1]), Keys: []kv.KeyValue{{Key: "x", Value: []byte(stored)}}})

			v := p.j.Quick()
			if len(v.Violations) != 1 {
				t.Fatalf("got the violations %v, want one", v.Violations)
			}
			expect.Contains(t, "the message", v.Violations[0].Text, `holds "`+stored+`"`, `gives "ABC"`)
			expect.Equal(t, "the reason", v.ExactlyOnceReason(), want)
		})
	}
}
