package web

import (
	"errors"
	"io/fs"
	"time"

	"github.com/rogpeppe/go-internal/robustio"
)

// retryWhileBusy retries a file operation for about five seconds while another program is using the file. Windows
// refuses to replace or remove a file that a web server, virus scanner or other writer has open. On other systems it
// doesn't retry.
func retryWhileBusy(operation func() error) error {
	const retries, pause = 250, 20 * time.Millisecond
	err := operation()
	for range retries {
		isBusy := robustio.IsEphemeralError(err) && !errors.Is(err, fs.ErrNotExist)
		if !isBusy {
			break
		}
		time.Sleep(pause)
		err = operation()
	}
	return err
}
