// A CSI node plugin for Ceph RBD images. Like ceph-csi, it mounts an image once at the staging path, and binds that into each pod.
package main

import (
	"errors"
	"fmt"
	"os"
)

const usage = `usage: mounter DRIVER NODE kernel MONITOR
       mounter DRIVER NODE fuse DIRECTORY`

func main() {
	err := errors.New(usage)
	switch args := os.Args[1:]; {
	case len(args) == 4 && args[2] == "kernel":
		err = driver{name: args[0], node: args[1], client: kernelClient{monitor: args[3]}}.serve()
	case len(args) == 4 && args[2] == "fuse":
		err = driver{name: args[0], node: args[1], client: fuseClient{directory: args[3]}}.serve()
	}
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
