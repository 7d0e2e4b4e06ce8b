package main

import (
	"context"
	"fmt"
	"os"

	"github.com/container-storage-interface/spec/lib/go/csi"
)

// diskDriver is a CSI node plugin for one disk. Only one pod per node may use the disk at a time.
type diskDriver struct {
	plugin
	disk disk
	// attaches says whether the controller must attach the disk before a mount.
	attaches bool
}

func (diskDriver) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	return &csi.NodeGetCapabilitiesResponse{}, nil
}

func (d diskDriver) NodePublishVolume(_ context.Context, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	return &csi.NodePublishVolumeResponse{}, mountOnce(request.TargetPath, func(target string) error {
		if _, err := os.Stat(d.disk.attachment()); d.attaches && err != nil {
			return fmt.Errorf("the disk is not attached: %w", err)
		}
		return d.disk.mount(target)
	})
}
