//go:build !js

package serve

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/plaintext"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/savedtext"
)

func TestPEMFilesAreDecodedLikeOtherText(t *testing.T) {
	const block = "-----BEGIN CERTIFICATE-----\nYQ==\n-----END CERTIFICATE-----\n"
	read := func(file string) (string, error) {
		name := filepath.Join(t.TempDir(), "ca.pem")
		if err := os.WriteFile(name, []byte(file), 0o600); err != nil {
			t.Fatalf("writing the certificate: %v", err)
		}
		text, err := readPEM("--ca", name)
		return string(text), err
	}
	for form, file := range savedtext.Readable(block) {
		text, err := read(file)
		expect.Equal(t, form+": error", err, nil)
		expect.Equal(t, form+": text", text, block)
	}

	files := savedtext.Ambiguous("issuer: café\n" + block)
	_, err := read(files["Windows-1252"])
	expect.Equal(t, "a code page outside the block: error", err, nil)
	_, err = read(files["UTF-16LE without a mark"])
	expect.Contains(t, "UTF-16 without a mark: error", fmt.Sprint(err), "--ca", plaintext.ErrEncoding.Error())
}
