package handout

import (
	"go/build"
	"io"
	"io/fs"
	"path"
	"strings"
)

// embeddedFile is a file that a //go:embed line selects. Both paths are relative to the source folder.
type embeddedFile struct {
	name     string
	embedder string // the Go file with that line
}

// embeddedFiles returns the files that the package in folder embeds, by the go command's rules. It ignores errors, which
// the compiler explains better.
func embeddedFiles(source fs.FS, folder string) (files []embeddedFile) {
	pkg, _ := buildContext(source).ImportDir(folder, 0)
	for _, pattern := range pkg.EmbedPatterns {
		embedder := pkg.EmbedPatternPos[pattern][0].Filename
		pattern, includesHidden := strings.CutPrefix(pattern, "all:")
		matches, _ := fs.Glob(source, path.Join(folder, pattern))
		for _, match := range matches {
			_ = fs.WalkDir(source, match, func(name string, d fs.DirEntry, err error) error {
				if err != nil {
					return err
				}
				isSkipped := name != match && !includesHidden && isIgnoredByGo(d.Name())
				if isSkipped && d.IsDir() {
					return fs.SkipDir
				}
				if !isSkipped && d.Type().IsRegular() {
					files = append(files, embeddedFile{name, embedder})
				}
				return nil
			})
		}
	}
	return files
}

// buildContext returns a context that reads packages from source instead of the disk.
func buildContext(source fs.FS) *build.Context {
	c := build.Default
	c.JoinPath = path.Join
	c.HasSubdir = func(_, _ string) (string, bool) { return "", false } // source is in neither GOROOT nor GOPATH
	c.OpenFile = func(name string) (io.ReadCloser, error) { return source.Open(name) }
	c.IsDir = func(name string) bool {
		info, err := fs.Stat(source, name)
		return err == nil && info.IsDir()
	}
	c.ReadDir = func(folder string) (infos []fs.FileInfo, err error) {
		entries, err := fs.ReadDir(source, folder)
		for _, entry := range entries {
			if info, err := entry.Info(); err == nil {
				infos = append(infos, info)
			}
		}
		return infos, err
	}
	return &c
}
