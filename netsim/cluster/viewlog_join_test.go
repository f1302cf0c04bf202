package cluster

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"raftarium/raft"
)

type pieceList [][]raft.Entry

func (l pieceList) AppendLog(pieces [][]raft.Entry) [][]raft.Entry { return append(pieces, l...) }

func TestReusedJoinedLogEqualsItsConcatenatedPieces(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 1))
	pool := make([]raft.Entry, 12)
	for i := range pool {
		pool[i].Index = raft.Index(i)
	}
	var j joinedLog
	for round := range 5000 {
		log := pieceList{pool[:1]}
		for range rng.IntN(6) {
			log = append(log, pool[4*rng.IntN(3):][:rng.IntN(4)])
		}
		if got, want := j.join(log), slices.Concat(log...); !reflect.DeepEqual(got, want) {
			t.Fatalf("call %d on one joinedLog: join(%+v) =\n%+v, want the concatenation\n%+v", round+1, log, got, want)
		}
	}
}
