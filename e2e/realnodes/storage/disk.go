package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// disk is an ext4 image as one node sees it. Each node has its own loop device, and therefore its own page cache.
type disk struct {
	image, node string
}

// attachment is a file that exists while the disk is attached to the node.
func (d disk) attachment() string { return d.image + "@" + d.node }

// mount mounts the image through a new loop device, which the kernel releases after the last unmount.
func (d disk) mount(target string) error {
	image, err := os.OpenFile(d.image, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer image.Close()
	device, err := openFreeLoopDevice()
	if err != nil {
		return err
	}
	defer device.Close()
	config := unix.LoopConfig{Fd: uint32(image.Fd()), Info: unix.LoopInfo64{Flags: unix.LO_FLAGS_AUTOCLEAR}}
	copy(config.Info.File_name[:], d.node)
	// This fails if another process has taken the device meanwhile, and the kubelet then retries.
	if err := unix.IoctlLoopConfigure(int(device.Fd()), &config); err != nil {
		return err
	}
	return unix.Mount(device.Name(), target, "ext4", 0, "")
}

func openFreeLoopDevice() (*os.File, error) {
	control, err := os.Open("/dev/loop-control")
	if err != nil {
		return nil, err
	}
	defer control.Close()
	number, err := unix.IoctlRetInt(int(control.Fd()), unix.LOOP_CTL_GET_FREE)
	if err != nil {
		return nil, err
	}
	return os.OpenFile(fmt.Sprintf("/dev/loop%d", number), os.O_RDWR, 0)
}

// disconnect makes all further requests of the node fail, also if it still has the disk mounted.
func (d disk) disconnect() error {
	candidates, err := filepath.Glob("/sys/block/loop*/loop/backing_file")
	for _, file := range candidates {
		if backing, _ := os.ReadFile(file); strings.TrimSpace(string(backing)) == d.image {
			name := filepath.Base(filepath.Dir(filepath.Dir(file)))
			// ENXIO means that the device has just been released.
			if failure := d.disconnectDevice("/dev/" + name); !errors.Is(failure, unix.ENXIO) {
				err = errors.Join(err, failure)
			}
		}
	}
	return err
}

// disconnectDevice shrinks the device to nothing, after checking that it is this node's device for this image.
func (d disk) disconnectDevice(path string) error {
	var image unix.Stat_t
	if err := unix.Stat(d.image, &image); err != nil {
		return err
	}
	device, err := os.Open(path)
	if err != nil {
		return err
	}
	defer device.Close()
	info, err := unix.IoctlLoopGetStatus64(int(device.Fd()))
	if err != nil || info.Device != image.Dev || info.Inode != image.Ino || unix.ByteSliceToString(info.File_name[:]) != d.node {
		return err
	}
	info.Offset = uint64(image.Size)
	return unix.IoctlLoopSetStatus64(int(device.Fd()), info)
}
