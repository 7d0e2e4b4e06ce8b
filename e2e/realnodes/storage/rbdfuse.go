package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"sync"
)

// fuseClient mounts the files that rbd-fuse provides in a directory, for nodes whose kernel has no rbd driver.
type fuseClient struct {
	directory string
}

// opening serializes the mounts, because rbd-fuse can crash when it opens two images at once.
var opening sync.Mutex

func (c fuseClient) mount(image, target, fsType string) error {
	opening.Lock()
	defer opening.Unlock()
	output, err := exec.Command("mount", "-t", fsType, "-o", "loop", filepath.Join(c.directory, image), target).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, output)
	}
	return nil
}

// release has nothing to do, because the kernel releases the loop device after the last unmount.
func (fuseClient) release(string) error { return nil }
