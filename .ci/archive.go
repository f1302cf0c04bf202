//go:build ignore

// Archive packs a folder into a .tar.gz or .zip file, for .ci/release:
//
//	go run .ci/archive.go FILE FOLDER TIME
//
// Every file is stamped with TIME, in Unix seconds, so that the archive is reproducible. Its checksum is recorded in
// SHA256SUMS in the same directory.
package main

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

func main() {
	if len(os.Args) != 4 {
		fail(fmt.Errorf("usage: go run .ci/archive.go FILE FOLDER TIME"))
	}
	seconds, err := strconv.ParseInt(os.Args[3], 10, 64)
	if err != nil {
		fail(err)
	}
	if err := write(os.Args[1], os.Args[2], time.Unix(seconds, 0).UTC()); err != nil {
		fail(err)
	}
	if err := sum(os.Args[1]); err != nil {
		fail(err)
	}
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, "archive:", err)
	os.Exit(1)
}

// write archives the files in folder, under a top-level directory of the same name.
func write(archive, folder string, at time.Time) error {
	list, err := os.ReadDir(folder)
	if err != nil {
		return err
	}
	out, err := os.Create(archive)
	if err != nil {
		return err
	}
	defer out.Close()
	var add func(name string, mode int64, text []byte) error
	var finish []io.Closer
	if strings.HasSuffix(archive, ".zip") {
		z := zip.NewWriter(out)
		finish = []io.Closer{z}
		add = func(name string, mode int64, text []byte) error {
			h := &zip.FileHeader{Name: name, Method: zip.Deflate, Modified: at}
			h.SetMode(os.FileMode(mode))
			w, err := z.CreateHeader(h)
			if err == nil {
				_, err = w.Write(text)
			}
			return err
		}
	} else {
		g, err := gzip.NewWriterLevel(out, gzip.BestCompression)
		if err != nil {
			return err
		}
		t := tar.NewWriter(g)
		finish = []io.Closer{t, g}
		add = func(name string, mode int64, text []byte) error {
			if err := t.WriteHeader(&tar.Header{Name: name, Mode: mode, Size: int64(len(text)), ModTime: at, Format: tar.FormatPAX}); err != nil {
				return err
			}
			_, err := t.Write(text)
			return err
		}
	}
	for _, f := range list {
		text, err := os.ReadFile(filepath.Join(folder, f.Name()))
		if err != nil {
			return err
		}
		mode := int64(0o644)
		if strings.HasPrefix(f.Name(), "raftarium") {
			mode = 0o755
		}
		if err := add(path.Join(filepath.Base(folder), f.Name()), mode, text); err != nil {
			return err
		}
	}
	for _, c := range append(finish, out) {
		if err := c.Close(); err != nil {
			return err
		}
	}
	return nil
}

// sum adds or updates the archive's checksum in SHA256SUMS.
func sum(archive string) error {
	text, err := os.ReadFile(archive)
	if err != nil {
		return err
	}
	sums, name := filepath.Join(filepath.Dir(archive), "SHA256SUMS"), filepath.Base(archive)
	old, err := os.ReadFile(sums)
	if err != nil && !os.IsNotExist(err) {
		return err
	}
	lines := slices.DeleteFunc(strings.Split(strings.TrimSpace(string(old)), "\n"), func(line string) bool {
		return line == "" || strings.HasSuffix(line, "  "+name)
	})
	lines = append(lines, fmt.Sprintf("%x  %s", sha256.Sum256(text), name))
	slices.SortFunc(lines, func(a, b string) int { return strings.Compare(a[64:], b[64:]) })
	return os.WriteFile(sums, []byte(strings.Join(lines, "\n")+"\n"), 0o644)
}
