package cluster_test

import (
	"fmt"
	"os"
	"regexp"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// The file comes from the first release with format 7. Do not change it.
func format7(t *testing.T) string {
	t.Helper()
	file, err := os.ReadFile("testdata/format7-hide-press.txt")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	return string(file)
}

func TestEachStopOfFormat7HasItsHiddenParts(t *testing.T) {
	s := playAndCheck(t, format7(t))
	var hidden []script.Parts
	for _, stop := range s.Stops() {
		hidden = append(hidden, stop.Hidden)
	}
	want := []script.Parts{script.PartTerms | script.PartLogs | script.PartTools, script.PartTools, 0}
	expect.DeepEqual(t, "hidden parts by stop", hidden, want)
	expect.Equal(t, "the sample's format", s.Scenario().Format(), 7)
}

func TestHideAndPressChangeNeitherTheRunNorItsStops(t *testing.T) {
	type outcome struct {
		stats   cluster.Stats
		servers []cluster.ServerView
		stops   []string
	}
	play := func(t *testing.T, file string, seed int) (o outcome) {
		settings := fmt.Sprintf("seed %d\nloss 10%%\nreorder 10%%\nservers 3", seed)
		s := toEnd(openText(t, regexp.MustCompile("servers 3").ReplaceAllLiteralString(file, settings)))
		var v cluster.View
		s.View(&v)
		o.stats = v.Stats
		o.stats.Events = 0 // like a note, each line is an event
		o.servers = v.Servers
		for _, stop := range s.Stops() {
			o.stops = append(o.stops, fmt.Sprint(stop.At, stop.Text))
		}
		return o
	}
	staged := format7(t)
	plain := regexp.MustCompile(`(?m)^at \S+ +(hide|press) .*$`).ReplaceAllString(staged, "")
	if plain == staged {
		t.Fatal("found no hide or press line in the sample, want some to remove")
	}
	for seed := range 10 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			with, without := play(t, staged, seed), play(t, plain, seed)
			expect.Equal(t, "statistics with hide and press, compared with a run without", with.stats, without.stats)
			expect.DeepEqual(t, "servers with hide and press, compared with a run without", with.servers, without.servers)
			expect.DeepEqual(t, "stops with hide and press, compared with a run without", with.stops, without.stops)
		})
	}
}
