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

// dist is a site as [Site.Write] leaves it, without the plain WebAssembly, which is the
// largest of its files. The script .ci/release writes the site and builds with this tag. The
// folder's name begins with "_", so that the source that the program carries omits it.
//
//go:embed _dist/*.json _dist/*.html _dist/*.js _dist/*.png _dist/*.br _dist/*.gz
var dist embed.FS

// Embedded returns the site that is built into this program, or nil. Only a release contains one.
func Embedded() (*Site, error) {
	sub, err := fs.Sub(dist, "_dist")
	if err != nil {
		return nil, fmt.Errorf("the page built into this release: %w", err)
	}
	s, err := loadSite(expanded{sub}, false) // the program makes the manual from its source
	if err != nil {
		return nil, fmt.Errorf("the page built into this release: %w", err)
	}
	return s, nil
}

// expanded is a file system that may contain only the Brotli form of a file.
type expanded struct{ fs.FS }

// ReadFile returns the contents of a file. It decompresses the Brotli form if the plain file is
// missing.
func (e expanded) ReadFile(name string) ([]byte, error) {
	text, err := fs.ReadFile(e.FS, name)
	if !errors.Is(err, fs.ErrNotExist) {
		return text, err
	}
	packed, missing := fs.ReadFile(e.FS, name+brotliSuffix)
	if missing != nil {
		return nil, err
	}
	return io.ReadAll(brotli.NewReader(bytes.NewReader(packed)))
}
