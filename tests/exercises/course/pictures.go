//go:build pictures

package course

import _ "raftarium/cmd/raftarium/failure/pictures" // makes check and hunt draw each violation
