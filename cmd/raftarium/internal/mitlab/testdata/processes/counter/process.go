package counter

import (
	"course/labrpc"
	tester "course/tester1"
)

func Process(_ *tester.TesterClnt, ends []*labrpc.ClientEnd, _ tester.Tgid, self int, disk *tester.Persister) []interface{} {
	c := Serve(ends, self, disk.Persister)
	return []interface{}{c, c.node}
}
