// Package dialog implements the small dialogs: About, the verdict, failed expectations, the file, future and shortcut
// lists, and the single-field prompts.
//
// Each larger dialog has its own subpackage. Dialogs are drawn on top of the window and don't know about each other.
package dialog
