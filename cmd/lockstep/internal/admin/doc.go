// Package admin implements the commands for operators: `status`, `member`, `transfer-leader`,
// `backup`, `restore`, `keep-cluster`, `wal`, `token` and `healthcheck`.
//
// Each command has a constructor in the file of its name. The files backup_*.go store and verify a
// backup in a regular file or pass it through a pipe.
package admin
