//go:build pictures

package course

import _ "raftarium/cmd/raftarium/failure/pictures" // check and hunt draw each violation
