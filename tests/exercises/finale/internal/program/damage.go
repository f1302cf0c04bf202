//go:build !js || !viz

package program

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster/script/plain"
)

// damage has the differences between the confirmed Appends and the values at the end of the command test.
type damage struct {
	lost, repeated []appendOf
	garbled        []string // keys with all their Appends, but in another order or with other text
}

// appendOf identifies an Append by its key and its word, which is unique in that key.
type appendOf struct{ key, word string }

// add compares the words that were appended to a key with those that a Get has found.
func (d *damage) add(key string, appended, found []string) {
	copies := map[string]int{}
	for _, word := range found {
		copies[word]++
	}
	eachOnce := true
	for _, word := range appended {
		switch {
		case copies[word] == 0:
			d.lost = append(d.lost, appendOf{key, word})
			eachOnce = false
		case copies[word] > 1:
			d.repeated = append(d.repeated, appendOf{key, word})
			eachOnce = false
		}
	}
	if eachOnce && !slices.Equal(appended, found) {
		d.garbled = append(d.garbled, key)
	}
}

// err describes the damage, or returns nil if there is none.
func (d *damage) err() error {
	var lines []string
	if len(d.lost) > 0 {
		count := plain.Plural(len(d.lost), "confirmed Append is", "confirmed Appends are")
		lines = append(lines, fmt.Sprintf("%s lost. For example, the key %s lacks the number %s.", count, d.lost[0].key, d.lost[0].word),
			"Exercises 3 and 5 are about the state that must survive a crash.")
	}
	if len(d.repeated) > 0 {
		count := plain.Plural(len(d.repeated), "Append has", "Appends have")
		lines = append(lines, fmt.Sprintf("%s taken effect more than once. For example, the key %s repeats the number %s.", count, d.repeated[0].key, d.repeated[0].word),
			"Exercise 7 is about recognising a retry.")
	}
	if len(d.garbled) > 0 {
		lines = append(lines, fmt.Sprintf("the key %s has its Appends in another order, or text that no client has appended.", d.garbled[0]))
	}
	if len(lines) == 0 {
		return nil
	}
	return errors.New(strings.Join(lines, "\n"))
}
