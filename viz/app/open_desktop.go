//go:build !js

package app

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/viz/app/shell"
)

// We have no native file dialog on desktops, so the shell lets the user pick from a list of one folder's scenario
// files.

const maxListedFiles = 200

// listedExtensions are those of scenarios, recordings, tables of logs or operations, and saved links.
var listedExtensions = []string{".txt", ".raft", ".csv", ".url"}

// Scenarios lists the scenario files in Save's folder, newest first, up to maxListedFiles.
func (h *desktopHost) Scenarios() (folder string, names []string, err error) {
	folder = cmp.Or(h.dir, ".")
	entries, err := os.ReadDir(folder)
	if err != nil {
		return folder, nil, err
	}
	if abs, err := filepath.Abs(folder); err == nil {
		folder = abs
	}

	var files []fs.FileInfo
	for _, e := range entries {
		if !slices.Contains(listedExtensions, strings.ToLower(filepath.Ext(e.Name()))) {
			continue
		}
		// Stat follows symlinks. The file may have been removed since the folder was read.
		if info, err := os.Stat(filepath.Join(folder, e.Name())); err == nil && info.Mode().IsRegular() {
			files = append(files, info)
		}
	}

	slices.SortStableFunc(files, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, f := range files[:min(len(files), maxListedFiles)] {
		names = append(names, f.Name())
	}
	return folder, names, nil
}

// ReadScenario reads a file listed by Scenarios.
func (h *desktopHost) ReadScenario(name string) shell.File {
	path := filepath.Join(h.dir, name)
	info, err := os.Stat(path)
	if err != nil {
		return shell.File{Name: name, Err: err}
	}
	if info.Size() > maxFileBytes {
		return shell.File{Name: name, Err: errTooLarge}
	}
	data, err := os.ReadFile(path)
	return shell.File{Name: name, Text: string(data), Err: err}
}
