package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// kernelClient maps images with the kernel's rbd driver. It uses sysfs, because the rbd command starts slowly under emulation.
type kernelClient struct {
	monitor string
}

func (c kernelClient) mount(image, target, fsType string) error {
	if _, mapped := deviceID(image); !mapped {
		if err := os.WriteFile("/sys/bus/rbd/add_single_major", []byte(c.monitor+" name=admin rbd "+image), 0); err != nil {
			return err
		}
	}
	id, mapped := deviceID(image)
	if !mapped {
		return errors.New("the kernel has no device for " + image)
	}
	return syscall.Mount("/dev/rbd"+id, target, fsType, 0, "")
}

func (kernelClient) release(image string) error {
	id, mapped := deviceID(image)
	if !mapped {
		return nil
	}
	return os.WriteFile("/sys/bus/rbd/remove_single_major", []byte(id), 0)
}

func deviceID(image string) (id string, mapped bool) {
	files, _ := filepath.Glob("/sys/bus/rbd/devices/*/name") // fails only for a malformed pattern
	for _, file := range files {
		if name, _ := os.ReadFile(file); strings.TrimSpace(string(name)) == image {
			return filepath.Base(filepath.Dir(file)), true
		}
	}
	return "", false
}
