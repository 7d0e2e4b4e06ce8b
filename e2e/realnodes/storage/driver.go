package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

// driver is a CSI node plugin for one disk. Only one pod per node may use the disk at a time.
type driver struct {
	csi.UnimplementedNodeServer
	registration.UnimplementedRegistrationServer
	name string
	disk disk
	// attaches says whether the controller must attach the disk before a mount.
	attaches bool
}

func (d driver) socket() string { return "/var/lib/kubelet/plugins_registry/" + d.name + ".sock" }

// serve answers the kubelet's registration and CSI calls on one socket.
func (d driver) serve() error {
	server := grpc.NewServer()
	csi.RegisterNodeServer(server, d)
	registration.RegisterRegistrationServer(server, d)
	return listen(server, d.socket())
}

func (d driver) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: d.name, Endpoint: d.socket(),
		SupportedVersions: []string{"1.0.0"}}, nil
}

func (driver) NotifyRegistrationStatus(context.Context, *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	return &registration.RegistrationStatusResponse{}, nil
}

func (d driver) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: d.disk.node}, nil
}

func (driver) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	return &csi.NodeGetCapabilitiesResponse{}, nil
}

func (d driver) NodePublishVolume(_ context.Context, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	if isMountPoint(request.TargetPath) {
		return &csi.NodePublishVolumeResponse{}, nil
	}
	if _, err := os.Stat(d.disk.attachment()); d.attaches && err != nil {
		return nil, fmt.Errorf("the disk is not attached: %w", err)
	}
	if err := os.MkdirAll(request.TargetPath, 0o755); err != nil {
		return nil, err
	}
	return &csi.NodePublishVolumeResponse{}, d.disk.mount(request.TargetPath)
}

func (driver) NodeUnpublishVolume(_ context.Context, request *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	return &csi.NodeUnpublishVolumeResponse{}, unmount(request.TargetPath)
}

func isMountPoint(path string) bool {
	var self, parent syscall.Stat_t
	return syscall.Stat(path, &self) == nil && syscall.Stat(filepath.Dir(path), &parent) == nil && self.Dev != parent.Dev
}

// unmount removes a mount point, if it exists.
func unmount(target string) error {
	err := syscall.Unmount(target, 0)
	if errors.Is(err, syscall.ENOENT) {
		return nil
	}
	if err != nil && !errors.Is(err, syscall.EINVAL) {
		return err
	}
	return os.Remove(target)
}
