package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"syscall"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

// plugin is the part of a CSI node plugin that does not depend on the storage.
type plugin struct {
	csi.UnimplementedNodeServer
	registration.UnimplementedRegistrationServer
	name, node string
}

func (p plugin) socket() string { return "/var/lib/kubelet/plugins_registry/" + p.name + ".sock" }

// serve answers the kubelet's registration and CSI calls on one socket.
func (p plugin) serve(driver csi.NodeServer) error {
	if err := os.MkdirAll(filepath.Dir(p.socket()), 0o750); err != nil {
		return err
	}
	server := grpc.NewServer()
	csi.RegisterNodeServer(server, driver)
	registration.RegisterRegistrationServer(server, p)
	return listen(server, p.socket())
}

func (p plugin) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: p.name, Endpoint: p.socket(),
		SupportedVersions: []string{"1.0.0"}}, nil
}

func (plugin) NotifyRegistrationStatus(context.Context, *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	return &registration.RegistrationStatusResponse{}, nil
}

func (p plugin) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: p.node}, nil
}

func (plugin) NodeUnpublishVolume(_ context.Context, request *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	return &csi.NodeUnpublishVolumeResponse{}, unmount(request.TargetPath)
}

func mountOnce(target string, mount func(target string) error) error {
	if isMountPoint(target) {
		return nil
	}
	if err := os.MkdirAll(target, 0o755); err != nil {
		return err
	}
	return mount(target)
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
