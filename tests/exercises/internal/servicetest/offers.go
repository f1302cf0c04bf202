package servicetest

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// ExpectTrueOffers checks that each offer's state matches its index when commands are applied in batches of three. A
// fresh or lagging server that restores any offer and applies the rest of the log must end up with the same value of x.
func ExpectTrueOffers(r *lab.T, commands []kv.Command) {
	const logLimit, batch = 100, 3
	var log []raft.Entry
	for i, command := range commands {
		log = append(log, Applied(raft.Index(i+1), command).Entries...)
	}
	apply := func(s *spy.Service, entries []raft.Entry) *spy.Service {
		for chunk := range slices.Chunk(entries, batch) {
			s.Step(&kv.Applied{Entries: chunk})
		}
		return s
	}
	after := func(index int) *spy.Service { return apply(spy.FreshService(r.Code.Server, logLimit), log[:index]) }

	leader := after(len(log))
	for _, offer := range leader.Offers {
		index := min(int(offer.Index), len(log))
		want := after(index).Value("x")
		for _, behind := range []int{0, index / 2} {
			m := spy.Mismatch{
				Mistake: "a server offered a state that doesn't match the offer's index, or restored it wrongly",
				Had:     fmt.Sprintf("applied %d entries", behind),
				Got:     fmt.Sprintf("Restored with the state that your server offered for index %d (in a run with three entries in each Applied)", offer.Index),
				Rule:    "An offer's Index must be the index of the last entry that its State includes, and Restored must replace the whole state. Otherwise a server performs a command twice, or never.",
			}
			s := after(behind)
			s.Restore(offer)
			m.Compare("key x", spy.Is("the value", s.Value("x"), want))

			m.Mistake = "two servers had different values after the same log"
			m.Got += ", and then the rest of the log"
			m.Compare("key x", spy.Is("the value", apply(s, log[index:]).Value("x"), leader.Value("x")))
		}
	}
}

// Appends returns commands in which three clients take turns to append a letter to x.
func Appends(count int) (commands []kv.Command) {
	for i := range count {
		op := kv.Op{Kind: kv.Append, Key: "x", Value: string(rune('a' + i))}
		commands = append(commands, kv.Command{Client: kv.ClientID(i%3 + 1), Seq: uint64(i/3 + 1), Op: op})
	}
	return commands
}
