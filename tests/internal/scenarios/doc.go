// Package scenarios plays the files in docs/scenarios and verifies the claims in their headers.
package scenarios
