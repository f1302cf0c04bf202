// Package panel is the shared test program of those panels whose tests need only exported names.
// Each package in its folder draws one area of the window.
package panel
