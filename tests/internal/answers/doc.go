// Package answers tests the answers to "what can happen?" against a search and against random runs.
package answers
