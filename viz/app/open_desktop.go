//go:build !js

package app

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftarium/internal/host/fileutil"
	"raftarium/viz/app/shell"
)

// We have no native file dialog on desktops, so the shell lets the user pick from a list of the scenario files in
// a few folders.

const maxListedFiles = 200

// listedExtensions are those of scenarios, recordings, tables of logs or operations, and saved links.
var listedExtensions = []string{".txt", ".raft", ".csv", ".url"}

// foldersNamedIn returns the folders of the file and the course that the window starts with.
func foldersNamedIn(o *Options) (folders []string) {
	if o.Path != "" {
		folders = append(folders, filepath.Dir(absolute(o.Path)))
	}
	for _, path := range o.CoursePaths {
		folders = append(folders, filepath.Dir(absolute(path)))
	}
	return folders
}

// otherListedFolders returns the folders besides the working one that have files of interest: those that the window
// was started with, and the one that Save falls back to. Each is returned once.
func (h *desktopHost) otherListedFolders(working string) []string {
	folders := slices.Clone(h.startDirs)
	isWritable := func(folder string) bool { return fileutil.TryCreatingIn(folder) == nil }
	if i := slices.IndexFunc(h.saveDirs, isWritable); i > 0 {
		folders = append(folders, h.saveDirs[i])
	}
	slices.Sort(folders)
	return slices.DeleteFunc(slices.Compact(folders), func(folder string) bool { return folder == working })
}

// Scenarios lists the files that the shell can open, newest first, up to maxListedFiles. A file outside the working
// folder is listed by its full path.
func (h *desktopHost) Scenarios() (folder string, names []string, err error) {
	folder = absolute(h.saveDirs[0])
	files, err := listFiles(folder)
	for _, other := range h.otherListedFolders(folder) {
		more, _ := listFiles(other) // an unreadable folder mustn't hide the others
		for _, f := range more {
			files = append(files, listedFile{filepath.Join(other, f.name), f.modified})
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
		path = absolute(filepath.Join(h.saveDirs[0], name))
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
