package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// startOverwriting fills the same blocks of two files with lines of this text, again and again, and returns once both are stored.
// From then on it syncs only one of them. If the storage becomes unreachable, the node therefore has both a request in flight and
// dirty pages.
func startOverwriting(dir, text string, failure chan<- error) error {
	cached, cachedErr := os.OpenFile(filepath.Join(dir, "cached"), os.O_CREATE|os.O_WRONLY, 0o644)
	synced, syncedErr := os.OpenFile(filepath.Join(dir, "synced"), os.O_CREATE|os.O_WRONLY, 0o644)
	if err := errors.Join(cachedErr, syncedErr); err != nil {
		return err
	}
	lines := []byte(strings.Repeat(text+"\n", 512))
	overwrite := func() error {
		_, cachedErr := cached.WriteAt(lines, 0)
		_, syncedErr := synced.WriteAt(lines, 0)
		return errors.Join(cachedErr, syncedErr, synced.Sync())
	}
	if err := errors.Join(overwrite(), cached.Sync()); err != nil {
		return err
	}
	go func() {
		for range time.Tick(250 * time.Millisecond) {
			if err := overwrite(); err != nil {
				failure <- err
			}
		}
	}()
	return nil
}
