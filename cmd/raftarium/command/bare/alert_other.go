//go:build !windows && (!js || !viz)

package bare

// systemAlert returns nil, because only Windows closes a program's console before the user can read it.
func systemAlert() func(message string) { return nil }
