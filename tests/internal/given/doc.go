// Package given tests runs that start from given logs, and the answers to "what can happen?" about them.
package given
