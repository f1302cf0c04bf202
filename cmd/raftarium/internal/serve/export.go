//go:build !js

package serve

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"raftarium/kv/live"
)

// jsonLine is one line of an export: a key-value pair, or the final key count.
type jsonLine struct {
	Key       *string `json:"key,omitempty"`
	KeyBase64 []byte  `json:"keyBase64,omitempty"` // a key that is not UTF-8
	Value     *string `json:"value,omitempty"`
	Base64    []byte  `json:"base64,omitempty"` // a value that is not UTF-8
	Count     *int    `json:"count,omitempty"`
}

// forJSON returns s as text if it is valid UTF-8, and as bytes otherwise.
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

// writeLine writes l as JSON, escaping non-ASCII characters. Windows PowerShell 5.1 decodes redirected output with the
// console's code page, which would corrupt UTF-8.
func writeLine(out io.Writer, l jsonLine) error {
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(l); err != nil {
		return err
	}
	ascii := make([]byte, 0, text.Len())
	for _, r := range text.String() {
		if r < utf8.RuneSelf {
			ascii = append(ascii, byte(r))
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			ascii = fmt.Appendf(ascii, `\u%04x`, unit)
		}
	}
	_, err := out.Write(ascii)
	return err
}

func (o *kvOptions) exportCommand() *cobra.Command {
	var prefix string
	cmd := o.clientCommand("export", "Print a consistent snapshot of all keys and values, as JSON Lines", func(cmd *cobra.Command, c *live.Client, _ []string) error {
		ctx, cancel := o.progress.watch(cmd.Context(), o.timeout)
		defer cancel(nil)
		out, count := bufio.NewWriter(cmd.OutOrStdout()), 0
		err := c.Export(ctx, prefix, func(key, value string) error {
			o.progress.pause() // don't time out on a slow reader
			defer o.progress.complete()
			var l jsonLine
			l.Key, l.KeyBase64 = forJSON(key)
			l.Value, l.Base64 = forJSON(value)
			count++
			return writeLine(out, l)
		})
		if err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
		return cmp.Or(writeLine(out, jsonLine{Count: &count}), out.Flush())
	})
	cmd.Flags().StringVar(&prefix, "prefix", "", "export only the keys that begin with this `text`")
	return cmd
}
