package web

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"path"
	"sync"
)

// File is one file of a [Site].
type File struct {
	Name string // relative, with slashes
	Type string // MIME type
	// Fixed reports that the name contains the hash of the content, so that caches may keep the
	// file for ever.
	Fixed bool
	Data  []byte
	// Brotli and Gzip are the compressed forms of Data, or nil if compression saves too little.
	Brotli, Gzip []byte

	etag string // a hash of Data, for the header ETag
	// produce, if not nil, returns the content in place of Data: see [Site.WithManualOnDemand].
	produce func() ([]byte, error)
}

// compress sets the compressed forms. It makes both at once, because each takes seconds for the program.
func (f *File) compress(by compressor) error {
	var brotliErr, gzipErr error
	var both sync.WaitGroup
	both.Go(func() { f.Brotli, brotliErr = by(f.Data, brotliForm) })
	both.Go(func() { f.Gzip, gzipErr = by(f.Data, gzipForm) })
	both.Wait()

	if err := cmp.Or(brotliErr, gzipErr); err != nil {
		return fmt.Errorf("compressing %s: %w", f.Name, err)
	}
	return nil
}

// complete returns the file with its content. For a file that is made on demand, that is a new File each
// time.
func (f *File) complete() (*File, error) {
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

// manualFile returns a file of the manual. It has only the gzip form, and a PNG image has none, because it
// is compressed already.
func manualFile(name string, data []byte) (f *File, err error) {
	f = &File{Name: name, Type: mimeType(name), Data: data, etag: digest(data)}
	if path.Ext(name) != ".png" {
		f.Gzip, err = Quick.compress(data, gzipForm)
	}
	return f, err
}

// digest returns the beginning of a hash, which is long enough to distinguish builds.
func digest(parts ...[]byte) string {
	h := sha256.New()
	for _, p := range parts {
		h.Write(p)
	}
	return hex.EncodeToString(h.Sum(nil)[:8])
}

// mimeType returns the MIME type of a file by its suffix. It does not use the system's table, which
// differs between machines and often lacks WebAssembly.
func mimeType(name string) string {
	return cmp.Or(mimeTypes[path.Ext(name)], "application/octet-stream")
}

var mimeTypes = map[string]string{
	".html": "text/html; charset=utf-8",
	".css":  "text/css; charset=utf-8",
	".js":   "text/javascript; charset=utf-8",
	".wasm": "application/wasm",
	".png":  "image/png",
	".json": "application/json",
}
