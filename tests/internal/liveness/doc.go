// Package liveness tests that a healthy, connected majority serves each client, and that the
// verdict and the hunt notice if it does not.
package liveness
