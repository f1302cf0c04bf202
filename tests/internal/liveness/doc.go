// Package liveness tests that a healthy, connected majority serves every client, and that the checkers and the hunt
// notice when it doesn't.
package liveness
