//go:build release

package web

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/andybalholm/brotli"
)

// dist is the output of [Site.Write], minus its largest file, the uncompressed WebAssembly. .ci/release writes the site
// and then builds with this tag. The directory's name starts with "_" to keep it out of the embedded source.
//
//go:embed _dist/*.json _dist/*.html _dist/*.js _dist/*.png _dist/*.br _dist/*.gz
var dist embed.FS

// Embedded returns the site that is built into this program, or nil. Only a release contains one.
func Embedded() (*Site, error) {
	sub, err := fs.Sub(dist, "_dist")
	if err != nil {
		return nil, fmt.Errorf("the page built into this release: %w", err)
	}
	s, err := Load(brotliFS{sub})
	if err != nil {
		return nil, fmt.Errorf("the page built into this release: %w", err)
	}
	return s, nil
}

// brotliFS is a file system in which some files are only stored Brotli-compressed.
type brotliFS struct{ fs.FS }

// ReadFile reads the named file, falling back to decompressing its Brotli copy.
func (b brotliFS) ReadFile(name string) ([]byte, error) {
	text, err := fs.ReadFile(b.FS, name)
	if !errors.Is(err, fs.ErrNotExist) {
		return text, err
	}
	packed, missing := fs.ReadFile(b.FS, name+brotliSuffix)
	if missing != nil {
		return nil, err
	}
	return io.ReadAll(brotli.NewReader(bytes.NewReader(packed)))
}
