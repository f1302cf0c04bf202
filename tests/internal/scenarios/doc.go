// Package scenarios plays the scenario files of docs/scenarios and checks the statements in their
// headers.
package scenarios
