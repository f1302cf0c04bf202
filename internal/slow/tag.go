//go:build slow

package slow

func init() { tagged = true }
