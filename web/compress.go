package web

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// Each file of a site is compressed in advance, with Brotli and with gzip. That takes seconds for the
// WebAssembly, so the user chooses an Effort, and the results for large files are cached on disk.

// form is a content coding of HTTP.
type form string

const (
	brotliForm form = "br"
	gzipForm   form = "gzip"
)

// A compressor returns compressed data, or nil if compression saves too little. It must be safe
// for concurrent use.
type compressor func(data []byte, to form) ([]byte, error)

// Effort is the trade-off between compression time and size.
type Effort int

const (
	// Quick is for a server that builds the site at its start, and may serve a class. It takes a few seconds.
	Quick Effort = iota
	// Thorough is for a site that is built once and downloaded often. It takes some seconds.
	Thorough
	// Fastest is for one user on loopback, where the size hardly matters. It takes about half a second,
	// and the files are up to a fifth larger than with Quick.
	Fastest
)

// level returns the compression level for a form. gzip has the levels 1 to 9, and Brotli 0 to 11.
func (e Effort) level(to form) int {
	gzipLevel, brotliLevel := 6, 7 // Quick
	switch e {
	case Fastest:
		gzipLevel, brotliLevel = 4, 2
	case Thorough:
		// Brotli's level 11 saves another tenth, but takes ten times as long.
		gzipLevel, brotliLevel = gzip.BestCompression, 9
	}
	if to == gzipForm {
		return gzipLevel
	}
	return brotliLevel
}

// minGain is the minimum that compression must save: one part in minGain of the data.
const minGain = 16

// compress compresses without a cache.
func (e Effort) compress(data []byte, to form) ([]byte, error) {
	var b bytes.Buffer
	var w io.WriteCloser
	switch to {
	case brotliForm:
		w = newBrotliWriter(&b, e.level(to))
		if w == nil { // this program was built without Brotli
			return nil, nil
		}
	case gzipForm:
		z, err := gzip.NewWriterLevel(&b, e.level(to))
		if err != nil {
			return nil, err
		}
		w = z
	default:
		return nil, fmt.Errorf("unknown form %q", to)
	}

	if _, err := w.Write(data); err != nil {
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	if b.Len() > len(data)-len(data)/minGain {
		return nil, nil
	}
	return b.Bytes(), nil
}

// minCachedSize is the size, in bytes, below which compressing is too fast to need a cache.
const minCachedSize = 64 << 10

// cached returns a compressor that caches the results for large data in a directory, by content. If
// the cache is unusable, compression is only slower.
func (e Effort) cached(dir string) compressor {
	return func(data []byte, to form) ([]byte, error) {
		if len(data) < minCachedSize {
			return e.compress(data, to)
		}

		sum := sha256.Sum256(data)
		name := filepath.Join(dir, fmt.Sprintf("%s.%s%d", hex.EncodeToString(sum[:16]), to, e.level(to)))
		if kept, err := os.ReadFile(name); err == nil && len(kept) > 0 {
			now := time.Now()
			_ = os.Chtimes(name, now, now) // mark it as recently used: see pruneCompressed
			return kept, nil
		}

		out, err := e.compress(data, to)
		if err == nil && out != nil && writeFile(name, out) == nil {
			pruneCompressed(dir, maxCachedFiles)
		}
		return out, err
	}
}

// maxCachedFiles is the number of compressed files in the cache. They are those of the newest builds,
// about 4 MB each.
const maxCachedFiles = 8

// pruneCompressed removes all but the newest compressed files from a cache.
func pruneCompressed(dir string, keep int) {
	var files []cacheEntry
	for _, to := range []form{brotliForm, gzipForm} {
		names, _ := filepath.Glob(filepath.Join(dir, "*."+string(to)+"[0-9]*")) // the pattern is valid
		for _, name := range names {
			if info, err := os.Stat(name); err == nil {
				files = append(files, cacheEntry{name, info.ModTime()})
			}
		}
	}
	keepNewest(files, keep, os.Remove)
}

// cacheEntry is a file or a folder of the cache.
type cacheEntry struct {
	name string
	used time.Time
}

// keepNewest removes all but the keep most recently used entries.
func keepNewest(entries []cacheEntry, keep int, remove func(name string) error) {
	slices.SortFunc(entries, func(a, b cacheEntry) int { return b.used.Compare(a.used) })
	for _, e := range entries[min(keep, len(entries)):] {
		_ = remove(e.name) // an entry that cannot be removed does no harm
	}
}

// writeFile writes a file atomically, so that no reader sees a part of it.
func writeFile(name string, data []byte) error {
	f, err := os.CreateTemp(filepath.Dir(name), ".tmp-*")
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	err = errors.Join(err, f.Close())
	if err == nil {
		err = os.Rename(f.Name(), name)
	}
	if err != nil {
		_ = os.Remove(f.Name())
	}
	return err
}
