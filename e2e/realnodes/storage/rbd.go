package main

import (
	"context"
	"errors"
	"syscall"

	"github.com/container-storage-interface/spec/lib/go/csi"
)

// rbdClient is a node's access to the images of the pool "rbd".
type rbdClient interface {
	mount(image, target, fsType string) error
	// release gives up an unmounted image. It succeeds if the node does not hold it.
	release(image string) error
}

// rbdDriver is a CSI node plugin for Ceph RBD. Like ceph-csi, it mounts an image once at the staging path, and binds that into each
// pod. The handle of a volume is the name of its image.
type rbdDriver struct {
	plugin
	client rbdClient
}

func (rbdDriver) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	rpc := &csi.NodeServiceCapability_RPC{Type: csi.NodeServiceCapability_RPC_STAGE_UNSTAGE_VOLUME}
	return &csi.NodeGetCapabilitiesResponse{Capabilities: []*csi.NodeServiceCapability{
		{Type: &csi.NodeServiceCapability_Rpc{Rpc: rpc}}}}, nil
}

func (d rbdDriver) NodeStageVolume(_ context.Context, request *csi.NodeStageVolumeRequest) (*csi.NodeStageVolumeResponse, error) {
	return &csi.NodeStageVolumeResponse{}, mountOnce(request.StagingTargetPath, func(target string) error {
		return d.client.mount(request.VolumeId, target, request.VolumeCapability.GetMount().GetFsType())
	})
}

func (rbdDriver) NodePublishVolume(_ context.Context, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	if !isMountPoint(request.StagingTargetPath) {
		return nil, errors.New("the volume is not staged")
	}
	return &csi.NodePublishVolumeResponse{}, mountOnce(request.TargetPath, func(target string) error {
		return syscall.Mount(request.StagingTargetPath, target, "", syscall.MS_BIND, "")
	})
}

func (d rbdDriver) NodeUnstageVolume(_ context.Context, request *csi.NodeUnstageVolumeRequest) (*csi.NodeUnstageVolumeResponse, error) {
	if err := unmount(request.StagingTargetPath); err != nil {
		return nil, err
	}
	return &csi.NodeUnstageVolumeResponse{}, d.client.release(request.VolumeId)
}
