package web

import (
	"errors"
	"io/fs"
	"time"

	"github.com/rogpeppe/go-internal/robustio"
)

// retryWhileBusy repeats an operation on a file for about five seconds, as long as another program is in its
// way. Windows refuses to replace or remove a file that a web host, a virus scanner or another writer has open.
// On other systems, the first result counts.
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
