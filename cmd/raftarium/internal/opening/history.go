package opening

import (
	"errors"
	"io"
	"io/fs"
	"os"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/format/link"
	"raftarium/internal/format/opener"
	"raftarium/internal/teach/history"
)

// ReadHistory reads the history from a link, a file or standard input. name identifies the source in error messages.
func ReadHistory(arg string, s cli.Streams) (text, name string, err error) {
	if IsLink(arg) {
		l, err := link.Parse(opener.Fragment(addressIn(arg)))
		if err == nil && l.History == "" {
			err = errors.New("the address contains no history")
		}
		if err != nil {
			return "", "", cli.Misuse(err)
		}
		return l.History, linkSourceName, nil
	}
	in, name := s.In, "standard input"
	if arg != "-" {
		f, err := os.Open(nameOnDisk(arg))
		if errors.Is(err, fs.ErrNotExist) {
			return "", "", cli.Misusef("there is no file %q", arg)
		} else if err != nil {
			return "", "", err
		}
		defer f.Close()
		in, name = f, arg
	}
	data, err := io.ReadAll(io.LimitReader(in, history.MaxLongText+1))
	return string(data), name, err
}
