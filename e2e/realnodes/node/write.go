package main

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// write is the workload: ten times a second a line that says who it is and when, at the end of a file that all nodes
// share, as a disk in a network would be. With IGNORE_TERM it does not end when it is asked to. With SCRATCH_DIR it
// keeps a deleted temporary file open there, so the kernel writes to that file system when the process is killed.
func write(file string) error {
	out, err := os.OpenFile(file, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if err != nil {
		return err
	}
	if dir := os.Getenv("SCRATCH_DIR"); dir != "" {
		scratch, err := os.CreateTemp(dir, "")
		if err != nil {
			return err
		}
		defer scratch.Close()
		if err := errors.Join(os.Remove(scratch.Name()), scratch.Sync()); err != nil {
			return err
		}
	}
	failure := make(chan error)
	if dir := os.Getenv("OVERWRITE_DIR"); dir != "" {
		if err := startOverwriting(dir, os.Getenv("POD_UID"), failure); err != nil {
			return err
		}
	}
	term := make(chan os.Signal, 1)
	signal.Notify(term, syscall.SIGTERM)
	for {
		if _, err := fmt.Fprintln(out, os.Getenv("POD_UID"), os.Getenv("POD_NAME"), os.Getenv("NODE_NAME"),
			os.Getenv("EPOCH"), time.Now().UnixNano()); err != nil {
			return err
		}
		select {
		case err := <-failure:
			return err
		case <-term:
			if os.Getenv("IGNORE_TERM") == "" {
				return nil
			}
		case <-time.After(100 * time.Millisecond):
		}
	}
}
