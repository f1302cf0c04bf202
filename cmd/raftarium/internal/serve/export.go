//go:build !js

package serve

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/kv"
	"raftarium/kv/live"
)

const (
	// maxLine holds a key and a value of which JSON escapes each byte.
	maxLine = 6*(live.MaxKey+live.MaxValue) + 100
	// An import writes a batch of keys concurrently.
	batchKeys, batchBytes = 8192, 2 << 20
	importWorkers         = 256
)

// line is a line of an export: a key with its value, or at the end the number of keys.
type line struct {
	Key       *string `json:"key,omitempty"`
	KeyBase64 []byte  `json:"keyBase64,omitempty"` // a key that is not UTF-8
	Value     *string `json:"value,omitempty"`
	Base64    []byte  `json:"base64,omitempty"` // a value that is not UTF-8
	Count     *int    `json:"count,omitempty"`
}

// forJSON returns s in the one form that JSON preserves.
func forJSON(s string) (text *string, binary []byte) {
	if utf8.ValidString(s) {
		return &s, nil
	}
	return nil, []byte(s)
}

// fromJSON reverses forJSON. It fails unless exactly one form is present.
func fromJSON(text *string, binary []byte) (s string, ok bool) {
	if text != nil {
		return *text, binary == nil
	}
	return string(binary), binary != nil
}

func (o *kvOptions) exportCommand() *cobra.Command {
	var prefix string
	cmd := o.clientCommand("export", "Print all keys and values of one instant, as JSON Lines", func(cmd *cobra.Command, c *live.Client, _ []string) error {
		ctx, cancel := context.WithCancelCause(cmd.Context())
		defer cancel(nil)
		timeout := time.AfterFunc(o.timeout, func() { cancel(fmt.Errorf("no result within %v", o.timeout)) })
		defer timeout.Stop()
		out, count := bufio.NewWriter(cmd.OutOrStdout()), 0
		lines := json.NewEncoder(out)
		lines.SetEscapeHTML(false)
		err := c.Export(ctx, prefix, func(key, value string) error {
			timeout.Stop() // a slow reader does not count
			defer timeout.Reset(o.timeout)
			var l line
			l.Key, l.KeyBase64 = forJSON(key)
			l.Value, l.Base64 = forJSON(value)
			count++
			return lines.Encode(&l)
		})
		if err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
		return cmp.Or(lines.Encode(line{Count: &count}), out.Flush())
	})
	cmd.Flags().StringVar(&prefix, "prefix", "", "export only the keys that begin with this `text`")
	return cmd
}

func (o *kvOptions) importCommand() *cobra.Command {
	cmd := o.clientCommand("import FILE", "Put the keys and values of an export", func(cmd *cobra.Command, c *live.Client, args []string) error {
		if args[0] == "-" {
			return cli.Misuse(errors.New("import reads its file twice, so it cannot read standard input: save it in a file first"))
		}
		file, err := os.Open(args[0])
		if err != nil {
			return cli.Misuse(err)
		}
		defer file.Close()
		if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
			return cli.Misuse(fmt.Errorf("%q is not a regular file; import reads its file twice", args[0]))
		}
		total, err := readExport(file, func(string, string) error { return cmd.Context().Err() })
		if err != nil {
			return cmp.Or(cmd.Context().Err(), cli.Misuse(fmt.Errorf("%q: %w", args[0], err)))
		}
		im := importer{ctx: cmd.Context(), service: c, timeout: o.timeout, progress: cmd.ErrOrStderr(), total: total}
		if _, err = file.Seek(0, io.SeekStart); err == nil {
			err = im.run(file)
		}
		r := result{Count: new(int(im.done.Load()))}
		if err == nil {
			r.text = fmt.Sprintf("imported keys: %d\n", *r.Count)
		}
		return o.report(cmd.OutOrStdout(), r, err)
	})
	cmd.Long = `import checks the whole file, and then puts its keys. It leaves other keys alone.
It is not atomic, and it is safe to repeat. --timeout limits each put.`
	cmd.ValidArgsFunction = nil
	return cmd
}

// readExport visits the keys of an export, and returns their number.
func readExport(in io.Reader, visit func(key, value string) error) (count int, err error) {
	lines, ended, number := bufio.NewScanner(in), false, 0
	lines.Buffer(nil, maxLine)
	for lines.Scan() {
		if number++; len(bytes.TrimSpace(lines.Bytes())) == 0 {
			continue
		}
		var l line
		valid := utf8.Valid(lines.Bytes()) && json.Unmarshal(lines.Bytes(), &l) == nil
		key, hasKey := fromJSON(l.Key, l.KeyBase64)
		value, hasValue := fromJSON(l.Value, l.Base64)
		switch {
		case ended:
			return count, fmt.Errorf("line %d follows the count, which must be the last line", number)
		case valid && l.Count != nil && !hasKey:
			ended = true
			if *l.Count != count {
				return count, fmt.Errorf("line %d: the count is %d, but should be %d", number, *l.Count, count)
			}
			continue
		case !valid || !hasKey || !hasValue:
			return count, fmt.Errorf(`line %d is invalid or cut short: found %.40q, but expected a line such as {"key":"x","value":"a"}`, number, lines.Bytes())
		case key == "" || len(key) > live.MaxKey || len(value) > live.MaxValue:
			return count, fmt.Errorf("line %d: a key has 1 to %d bytes, and a value at most %d", number, live.MaxKey, live.MaxValue)
		}
		if err := visit(key, value); err != nil {
			return count, err
		}
		count++
	}
	if err := lines.Err(); err != nil {
		return count, fmt.Errorf("line %d: %w", number+1, err)
	}
	if !ended {
		return count, fmt.Errorf(`the file is cut short: it lacks a last line such as {"count":%d}`, count)
	}
	return count, nil
}

// importer puts the keys of an export.
type importer struct {
	ctx      context.Context
	service  kv.Service
	timeout  time.Duration // of each put
	progress io.Writer
	total    int

	done  atomic.Int64
	maybe atomic.Bool // a put that failed may have taken effect
}

// run returns an error that wraps kv.ErrMaybe if any key may have been put.
func (im *importer) run(in io.Reader) error {
	batch, size, shown := map[string]string{}, 0, time.Now()
	if cli.IsTerminal(im.progress) {
		defer cli.ClearProgress(im.progress)
	}
	_, err := readExport(in, func(key, value string) error {
		if _, repeated := batch[key]; repeated || len(batch) == batchKeys || size >= batchBytes {
			if err := im.put(batch); err != nil {
				return err
			}
			batch, size = map[string]string{}, 0
			if time.Since(shown) > time.Second {
				shown = time.Now()
				im.showProgress()
			}
		}
		batch[key], size = value, size+len(value)
		return nil
	})
	if err == nil {
		err = im.put(batch)
	}
	if err != nil && (im.done.Load() > 0 || im.maybe.Load()) {
		return partialImport{fmt.Errorf("the import stops after %d of %d keys, and is safe to repeat: %w", im.done.Load(), im.total, err)}
	}
	return err
}

// partialImport is the error of an import that may have put some keys.
type partialImport struct{ error }

func (e partialImport) Unwrap() []error { return []error{e.error, kv.ErrMaybe} }

func (im *importer) showProgress() {
	if text := fmt.Sprintf("%d of %d keys", im.done.Load(), im.total); cli.IsTerminal(im.progress) {
		cli.ShowProgress(im.progress, text)
	} else {
		fmt.Fprintln(im.progress, text)
	}
}

// put writes a batch, and returns its first error.
func (im *importer) put(batch map[string]string) error {
	keys := make(chan string, len(batch))
	for key := range batch {
		keys <- key
	}
	close(keys)
	ctx, stop := context.WithCancelCause(im.ctx)
	defer stop(nil)
	var workers sync.WaitGroup
	for range min(importWorkers, len(batch)) {
		workers.Go(func() {
			for key := range keys {
				limited, cancel := context.WithTimeout(ctx, im.timeout)
				err := im.service.Put(limited, key, batch[key])
				if cancel(); err != nil {
					im.maybe.CompareAndSwap(false, errors.Is(err, kv.ErrMaybe))
					stop(fmt.Errorf("the key %.40q: %w", key, err))
					return
				}
				im.done.Add(1)
			}
		})
	}
	workers.Wait()
	return context.Cause(ctx)
}
