package service

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// execute is a sequential store with one key. Its state is the result of a Get.
func execute(state, call tape.Operation) (next, result tape.Operation) {
	switch state.Status = tape.OK; {
	case call.Method == tape.Get:
		return state, state
	case call.Method == tape.Append:
		state.Value += call.Value
	case call.Method == tape.Put:
		state.Value = call.Value
	case call.Version != state.Version:
		return state, tape.Operation{Status: tape.WrongVersion}
	default:
		state.Value, state.Version = call.Value, state.Version+1
	}
	return state, tape.Operation{Status: tape.OK}
}

// correctHistory returns overlapping operations that have taken effect in their order.
func correctHistory(r *rand.Rand, length int, methods ...tape.Method) (list []access) {
	var state tape.Operation
	for i := range length {
		a := access{op: new(operation), callPos: 100 + 10*i - r.IntN(25), returnPos: 100 + 10*i + r.IntN(25)}
		a.call = tape.Operation{Method: methods[r.IntN(len(methods))], Value: fmt.Sprint(r.IntN(length), ";"), Version: max(state.Version+[]int{-1, -1, 0, 0, 0, 1}[r.IntN(6)], 0)}
		if state, a.result = execute(state, a.call); a.call.Method != tape.Get && r.IntN(length) == 0 {
			makeUndecided(&a)
		}
		list = append(list, a)
	}
	return list
}

// anyOrder tries all orders.
func anyOrder(state tape.Operation, list []access) bool {
	for i, a := range list {
		next, result := execute(state, a.call)
		if (a.returnPos == never || result == a.result) && !slices.ContainsFunc(list, func(b access) bool { return b.returnPos < a.callPos }) &&
			anyOrder(next, slices.Concat(list[:i], list[i+1:])) {
			return true
		}
	}
	return len(list) == 0
}

func TestTheSearchAgreesWithTryingAllOrders(t *testing.T) {
	verdicts := map[bool]int{}
	for seed := range uint64(3000) {
		r := rand.New(rand.NewPCG(seed, 0))
		list := correctHistory(r, 7, [][]tape.Method{{tape.Get, tape.Put, tape.Append, tape.Append}, {tape.Get, tape.PutIf}}[seed%2]...)
		if a := &list[r.IntN(len(list))]; a.returnPos != never {
			a.callPos = 80 + r.IntN(100)
			a.returnPos = a.callPos + r.IntN(10)
		}
		if a := &list[r.IntN(len(list))]; a.result.Status == tape.WrongVersion && seed%3 == 0 {
			a.result.Status = tape.OK
		} else if a.call.Method == tape.PutIf && a.returnPos != never && seed%3 == 1 {
			a.result.Status = tape.WrongVersion
		}
		want := anyOrder(tape.Operation{}, list)
		if verdicts[want]++; (checkLinearizable(list) == porcupine.Ok) != want {
			for _, a := range list {
				t.Logf("from event %d to %d: call %+v, result %+v", a.callPos, a.returnPos, a.call, a.result)
			}
			t.Fatalf("seed %d: checkLinearizable = %s for the history above, but trying all orders gives linearizable = %v", seed, checkLinearizable(list), want)
		}
	}
	if min(verdicts[true], verdicts[false]) < 200 {
		t.Errorf("got %v linearizable histories and %v others, want at least 200 of each", verdicts[true], verdicts[false])
	}
}

func TestManyConcurrentAppendsAreDecided(t *testing.T) {
	list := correctHistory(rand.New(rand.NewPCG(1, 0)), 200, tape.Append)
	get := access{op: new(operation), callPos: 5000, returnPos: 5001}
	for _, a := range list {
		get.result, _ = execute(get.result, a.call)
	}
	expect.Equal(t, "the verdict on 200 Appends and a correct Get", checkLinearizable(append(list, get)), porcupine.Ok)
	get.result.Value += "x"
	expect.Equal(t, "the verdict on 200 Appends and a Get with an extra x", checkLinearizable(append(list, get)), porcupine.Illegal)
	// A Put that can take effect at any time lets all orders of the Appends seem possible.
	put := access{op: new(operation), call: tape.Operation{Method: tape.Put}, returnPos: never}
	expect.Equal(t, "the verdict when an unfinished Put takes the search beyond its limit", checkLinearizable(append(list, get, put)), porcupine.Unknown)
}
