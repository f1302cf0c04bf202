//go:build !js

package serve

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"raftarium/kv/live"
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
