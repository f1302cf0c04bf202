package web

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftarium/internal/host/fileutil"
)

// A site's files are precompressed with Brotli and gzip. That takes seconds for the WebAssembly, so the caller chooses
// an Effort, and the results for large files are cached on disk.

// contentCoding is an HTTP Content-Encoding value.
type contentCoding string

const (
	brotliCoding contentCoding = "br"
	gzipCoding   contentCoding = "gzip"
)

// A compressor returns compressed data, or nil if compression saves too little. It must be safe
// for concurrent use.
type compressor func(data []byte, to contentCoding) ([]byte, error)

// Effort is the trade-off between compression time and size.
type Effort int

const (
	// Quick is for a server that builds the site at startup and may serve a class. It takes a few seconds.
	Quick Effort = iota
	// Thorough is for a site that is built once and downloaded often. It takes several seconds.
	Thorough
	// Fastest is for one user on loopback, where the size hardly matters. It takes about half a second,
	// and the files are up to a fifth larger than with Quick.
	Fastest
)

// level returns the compression level to use. gzip levels range from 1 to 9, and Brotli levels from 0 to 11.
func (e Effort) level(coding contentCoding) int {
	gzipLevel, brotliLevel := 6, 7 // Quick
	switch e {
	case Fastest:
		gzipLevel, brotliLevel = 4, 2
	case Thorough:
		// Brotli's level 11 saves another tenth, but takes ten times as long.
		gzipLevel, brotliLevel = gzip.BestCompression, 9
	}
	if coding == gzipCoding {
		return gzipLevel
	}
	return brotliLevel
}

// minGain sets the threshold for keeping compressed data, which must save at least 1/minGain of the size.
const minGain = 16

// compress is an uncached compressor.
func (e Effort) compress(data []byte, coding contentCoding) ([]byte, error) {
	var b bytes.Buffer
	var w io.WriteCloser
	switch coding {
	case brotliCoding:
		w = newBrotliWriter(&b, e.level(coding))
		if w == nil { // this program was built without Brotli
			return nil, nil
		}
	case gzipCoding:
		z, err := gzip.NewWriterLevel(&b, e.level(coding))
		if err != nil {
			return nil, err
		}
		w = z
	default:
		return nil, fmt.Errorf("unknown form %q", coding)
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

// cached returns a compressor that caches the results for large inputs in dir, keyed by content hash. It still works if
// the cache is unusable.
func (e Effort) cached(dir string) compressor {
	return func(data []byte, to contentCoding) ([]byte, error) {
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
		if err == nil && out != nil && fileutil.Replace(name, out) == nil {
			pruneCompressed(dir, maxCachedFiles)
		}
		return out, err
	}
}

// maxCachedFiles is how many compressed files the cache keeps, at about 4 MB each.
const maxCachedFiles = 8

// pruneCompressed evicts the least recently used compressed files from dir.
func pruneCompressed(dir string, keep int) {
	var files []cacheEntry
	for _, to := range []contentCoding{brotliCoding, gzipCoding} {
		names, _ := filepath.Glob(filepath.Join(dir, "*."+string(to)+"[0-9]*")) // the pattern is valid
		for _, name := range names {
			if info, err := os.Stat(name); err == nil {
				files = append(files, cacheEntry{name, info.ModTime()})
			}
		}
	}
	keepNewest(files, keep, os.Remove)
}

// cacheEntry is a cached file or directory.
type cacheEntry struct {
	name string
	used time.Time
}

// keepNewest keeps the n most recently used entries, and removes the rest.
func keepNewest(entries []cacheEntry, n int, remove func(name string) error) {
	slices.SortFunc(entries, func(a, b cacheEntry) int { return b.used.Compare(a.used) })
	for _, e := range entries[min(n, len(entries)):] {
		_ = remove(e.name) // failure is harmless
	}
}
