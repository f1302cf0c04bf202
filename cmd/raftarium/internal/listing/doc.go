// Package listing implements the commands that list the program's contents: `rules`, `scenarios` and `search`.
package listing
