package web

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash"
	"path"
	"sync"
)

// File is one file of a [Site].
type File struct {
	Name string // slash-separated relative path
	Type string // MIME type
	// Fixed marks an immutable file. Its name includes a content hash, so it can be cached forever.
	Fixed bool
	Data  []byte
	// Brotli and Gzip are the compressed forms of Data, or nil if compression was skipped or saves too little.
	Brotli, Gzip []byte

	// etags holds the hash of each form of the file, with "" as the key for Data. A compressed form needs a hash of its
	// own, because its bytes also depend on the compression level.
	etags map[contentCoding]string
	// produce, if not nil, generates the content on demand; see [Site.WithManualOnDemand].
	produce func() ([]byte, error)
}

// compress sets Brotli and Gzip. It computes them in parallel, because each takes seconds for the WebAssembly.
func (f *File) compress(by compressor) error {
	var brotliErr, gzipErr error
	var both sync.WaitGroup
	both.Go(func() { f.Brotli, brotliErr = by(f.Data, brotliCoding) })
	both.Go(func() { f.Gzip, gzipErr = by(f.Data, gzipCoding) })
	both.Wait()

	if err := cmp.Or(brotliErr, gzipErr); err != nil {
		return fmt.Errorf("compressing %s: %w", f.Name, err)
	}
	return nil
}

// setETags hashes Data and its compressed forms.
func (f *File) setETags() {
	f.etags = map[contentCoding]string{"": digest(f.Data), brotliCoding: digest(f.Brotli), gzipCoding: digest(f.Gzip)}
}

// materialize returns f with its content filled in. An on-demand file yields a new File every time.
func (f *File) materialize() (*File, error) {
	if f.produce == nil {
		return f, nil
	}
	data, err := f.produce()
	if err != nil {
		return nil, err
	}
	return manualFile(f.Name, data)
}

// hashedFile returns a file whose name contains the hash of its content.
func hashedFile(stem, ext string, data []byte) *File {
	return &File{Name: stem + "." + digest(data) + ext, Data: data, Fixed: true}
}

// manualFile returns a File for part of the manual. These files are only gzipped, except for PNG images, which are
// already compressed.
func manualFile(name string, data []byte) (f *File, err error) {
	f = &File{Name: name, Type: mimeType(name), Data: data}
	if path.Ext(name) != ".png" {
		f.Gzip, err = Quick.compress(data, gzipCoding)
	}
	f.setETags()
	return f, err
}

// digest returns a truncated hash that is long enough to tell builds apart.
func digest(parts ...[]byte) string {
	h := sha256.New()
	for _, p := range parts {
		h.Write(p)
	}
	return shortSum(h)
}

// shortSum returns the first 8 bytes of h's sum, in hexadecimal.
func shortSum(h hash.Hash) string { return hex.EncodeToString(h.Sum(nil)[:8]) }

// mimeType returns the MIME type for a file's extension. It does not use the system's table, which differs between
// machines and often lacks WebAssembly.
func mimeType(name string) string {
	return cmp.Or(mimeTypes[path.Ext(name)], "application/octet-stream")
}

var mimeTypes = map[string]string{
	".html": "text/html; charset=utf-8",
	".css":  "text/css; charset=utf-8",
	".js":   "text/javascript; charset=utf-8",
	".wasm": "application/wasm",
	".png":  "image/png",
	".jpg":  "image/jpeg",
	".jpeg": "image/jpeg",
	".gif":  "image/gif",
	".webp": "image/webp",
	".avif": "image/avif",
	".svg":  "image/svg+xml",
	".json": "application/json",
}
