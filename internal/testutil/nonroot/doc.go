// Package nonroot lets a test of file permissions run as an ordinary user, because root ignores permissions.
//
// It's only for Unix, so such a test belongs in a file with the build constraint "unix".
package nonroot
