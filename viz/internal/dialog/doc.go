// Package dialog has the small dialogs: About, the verdict, the lists of files, futures and keys, and
// the prompts with one text field.
//
// Each larger dialog is a package in this folder. A dialog opens above the window, and knows no other one.
package dialog
