//go:build !js

package app

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftarium/viz/app/shell"
)

// We have no native file dialog on desktops, so the shell lets the user pick from a list of one folder's scenario
// files.

const maxListedFiles = 200

// listedExtensions are those of scenarios, recordings, tables of logs or operations, and saved links.
var listedExtensions = []string{".txt", ".raft", ".csv", ".url"}

// Scenarios lists the working folder's files that the shell can open, newest first, up to maxListedFiles. If Save has to
// use another folder, the list includes that folder's files too, by their full paths.
func (h *desktopHost) Scenarios() (folder string, names []string, err error) {
	folders := h.saveFolders()
	folder = absolute(folders[0])
	files, err := listFiles(folder)
	if i := slices.IndexFunc(folders, isWritable); i > 0 {
		saved, _ := listFiles(folders[i])
		for _, f := range saved {
			files = append(files, listedFile{filepath.Join(folders[i], f.name), f.modified})
		}
	}
	if err != nil && len(files) == 0 {
		return folder, nil, err
	}

	slices.SortStableFunc(files, func(a, b listedFile) int { return b.modified.Compare(a.modified) })
	for _, f := range files[:min(len(files), maxListedFiles)] {
		names = append(names, f.name)
	}
	return folder, names, nil
}

type listedFile struct {
	name     string
	modified time.Time
}

// listFiles returns the regular files in folder that have one of the listedExtensions.
func listFiles(folder string) (files []listedFile, err error) {
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		if !slices.Contains(listedExtensions, strings.ToLower(filepath.Ext(e.Name()))) {
			continue
		}
		// Stat follows symlinks. The file may have been removed since the folder was read.
		if info, err := os.Stat(filepath.Join(folder, e.Name())); err == nil && info.Mode().IsRegular() {
			files = append(files, listedFile{e.Name(), info.ModTime()})
		}
	}
	return files, err
}

// ReadScenario reads a file listed by Scenarios, or the file at a [shell.File].Path.
func (h *desktopHost) ReadScenario(name string) shell.File {
	path := name
	if !filepath.IsAbs(name) {
		path = absolute(filepath.Join(h.dir, name))
	}
	name = filepath.Base(path)

	info, err := os.Stat(path)
	if err != nil {
		return shell.File{Name: name, Err: err}
	}
	if info.Size() > maxFileBytes {
		return shell.File{Name: name, Err: errTooLarge}
	}
	data, err := os.ReadFile(path)
	return shell.File{Name: name, Path: path, Text: string(data), Err: err}
}
