// The storage side of the tests on real nodes: CSI drivers for a disk image and for Ceph RBD, a watchdog, and a client that floods a CSI socket.
package main

import (
	"errors"
	"fmt"
	"net"
	"os"

	"google.golang.org/grpc"
)

const usage = `usage: storage node DRIVER IMAGE NODE attachments|no-attachments
       storage rbd-kernel DRIVER NODE MONITOR
       storage rbd-fuse DRIVER NODE DIRECTORY
       storage controller DRIVER IMAGE exclusive|shared SOCKET
       storage disconnect IMAGE NODE
       storage session IMAGE SOCKET
       storage watchdog SOCKET
       storage mount SOCKET PATH
       storage flood SOCKET`

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 5 && args[0] == "node":
		base := plugin{name: args[1], node: args[3]}
		err = base.serve(diskDriver{base, disk{args[2], args[3]}, args[4] == "attachments"})
	case len(args) == 4 && args[0] == "rbd-kernel":
		base := plugin{name: args[1], node: args[2]}
		err = base.serve(rbdDriver{base, kernelClient{monitor: args[3]}})
	case len(args) == 4 && args[0] == "rbd-fuse":
		base := plugin{name: args[1], node: args[2]}
		err = base.serve(rbdDriver{base, fuseClient{directory: args[3]}})
	case len(args) == 5 && args[0] == "controller":
		err = controller{name: args[1], image: args[2], exclusive: args[3] == "exclusive"}.serve(args[4])
	case len(args) == 3 && args[0] == "disconnect":
		err = disk{args[1], args[2]}.disconnect()
	case len(args) == 3 && args[0] == "session":
		err = serveSession(args[2], args[1])
	case len(args) == 2 && args[0] == "watchdog":
		err = serveWatchdog(args[1])
	case len(args) == 3 && args[0] == "mount":
		err = mountFile(args[1], args[2])
	case len(args) == 2 && args[0] == "flood":
		flood(args[1])
	default:
		err = errors.New(usage)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func listen(server *grpc.Server, socket string) error {
	if err := os.RemoveAll(socket); err != nil {
		return err
	}
	listener, err := net.Listen("unix", socket)
	if err != nil {
		return err
	}
	return server.Serve(listener)
}
