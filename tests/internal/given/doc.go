// Package given tests runs that start from given logs.
package given
