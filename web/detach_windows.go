package web

import "syscall"

// detachedProcess is Windows's DETACHED_PROCESS flag, which starts a process without a console.
const detachedProcess = 0x8

// detached returns attributes that shield a process from Ctrl+C in our console.
func detached() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP | detachedProcess}
}
