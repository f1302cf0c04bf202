//go:build !js

package driver

import (
	"fmt"
	"log/slog"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live/internal/livetest"
	"raftarium/raft"
)

// folderContents returns the contents of the files in a folder, by name. It is nil without a folder.
func folderContents(t *testing.T, dir string) map[string]string {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil
	}
	contents := map[string]string{}
	for _, f := range files {
		if !f.IsDir() {
			data, err := os.ReadFile(filepath.Join(dir, f.Name()))
			noError(t, "reading the data folder", err)
			contents[f.Name()] = string(data)
		}
	}
	return contents
}

func TestRefusedStartLeavesTheFolderAsItWas(t *testing.T) {
	t.Parallel()
	taken, err := net.Listen("tcp", livetest.Address(t))
	noError(t, "occupying an address", err)
	defer taken.Close()
	for _, test := range []struct {
		sample  string // "" for a missing folder
		id      raft.ID
		address string
		reason  string
	}{
		{"format1", 2, livetest.Address(t), "belongs to s1, not to s2"},
		{"format2", 2, livetest.Address(t), "belongs to s1, not to s2"},
		{"format1", 1, taken.Addr().String(), "listen"},
		{"format2", 1, taken.Addr().String(), "listen"},
		{"", 1, taken.Addr().String(), "listen"},
		{"format2-outdated", 1, livetest.Address(t), "lacks entries"},
	} {
		t.Run(fmt.Sprintf("folder %q refused with %q", test.sample, test.reason), func(t *testing.T) {
			data := filepath.Join(t.TempDir(), "data")
			if test.sample != "" {
				noError(t, "copying the sample folder", os.CopyFS(data, os.DirFS("testdata/"+test.sample)))
			}
			before := folderContents(t, data)
			config := Config{ID: test.id, Data: data, Cluster: map[raft.ID]string{test.id: test.address}, Log: slog.New(slog.DiscardHandler)}
			expect.Contains(t, "error from Run", fmt.Sprint(Run(livetest.Context(t), config)), test.reason)
			after := folderContents(t, data)
			expect.Equal(t, "after the refused start: the folder exists", after != nil, before != nil)
			expect.DeepEqual(t, "after the refused start: files", slices.Sorted(maps.Keys(after)), slices.Sorted(maps.Keys(before)))
			for name := range before {
				if after[name] != before[name] {
					t.Errorf("the refused start rewrote %s (%d bytes, was %d), want it untouched", name, len(after[name]), len(before[name]))
				}
			}
		})
	}
}
