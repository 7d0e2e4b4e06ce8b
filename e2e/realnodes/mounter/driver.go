package main

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"syscall"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

// client is a node's access to the images of the pool "rbd".
type client interface {
	mount(image, target, fsType string) error
	// release gives up an unmounted image. It succeeds if the node does not hold it.
	release(image string) error
}

// driver takes the handle of a volume as the name of its image.
type driver struct {
	csi.UnimplementedNodeServer
	registration.UnimplementedRegistrationServer
	name, node string
	client     client
}

func (d driver) socket() string { return "/var/lib/kubelet/plugins_registry/" + d.name + ".sock" }

// serve answers the kubelet's registration and CSI calls on one socket.
func (d driver) serve() error {
	if err := errors.Join(os.MkdirAll(filepath.Dir(d.socket()), 0o750), os.RemoveAll(d.socket())); err != nil {
		return err
	}
	listener, err := net.Listen("unix", d.socket())
	if err != nil {
		return err
	}
	server := grpc.NewServer()
	csi.RegisterNodeServer(server, d)
	registration.RegisterRegistrationServer(server, d)
	return server.Serve(listener)
}

func (d driver) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: d.name, Endpoint: d.socket(),
		SupportedVersions: []string{"1.0.0"}}, nil
}

func (driver) NotifyRegistrationStatus(context.Context, *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	return &registration.RegistrationStatusResponse{}, nil
}

func (d driver) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: d.node}, nil
}

func (driver) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	rpc := &csi.NodeServiceCapability_RPC{Type: csi.NodeServiceCapability_RPC_STAGE_UNSTAGE_VOLUME}
	return &csi.NodeGetCapabilitiesResponse{Capabilities: []*csi.NodeServiceCapability{
		{Type: &csi.NodeServiceCapability_Rpc{Rpc: rpc}}}}, nil
}

func (d driver) NodeStageVolume(_ context.Context, request *csi.NodeStageVolumeRequest) (*csi.NodeStageVolumeResponse, error) {
	return &csi.NodeStageVolumeResponse{}, mountOnce(request.StagingTargetPath, func(target string) error {
		return d.client.mount(request.VolumeId, target, request.VolumeCapability.GetMount().GetFsType())
	})
}

func (driver) NodePublishVolume(_ context.Context, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	if !isMountPoint(request.StagingTargetPath) {
		return nil, errors.New("the volume is not staged")
	}
	return &csi.NodePublishVolumeResponse{}, mountOnce(request.TargetPath, func(target string) error {
		return syscall.Mount(request.StagingTargetPath, target, "", syscall.MS_BIND, "")
	})
}

func (driver) NodeUnpublishVolume(_ context.Context, request *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	return &csi.NodeUnpublishVolumeResponse{}, unmount(request.TargetPath)
}

func (d driver) NodeUnstageVolume(_ context.Context, request *csi.NodeUnstageVolumeRequest) (*csi.NodeUnstageVolumeResponse, error) {
	if err := unmount(request.StagingTargetPath); err != nil {
		return nil, err
	}
	return &csi.NodeUnstageVolumeResponse{}, d.client.release(request.VolumeId)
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
