package main

import (
	"context"
	"os"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
)

// controller is the CSI controller plugin that the external-attacher calls. It attaches and detaches at once.
type controller struct {
	csi.UnimplementedIdentityServer
	csi.UnimplementedControllerServer
	name, image string
	// exclusive says whether a detach also stops a node that has the disk mounted.
	exclusive bool
}

func (c controller) serve(socket string) error {
	server := grpc.NewServer()
	csi.RegisterIdentityServer(server, c)
	csi.RegisterControllerServer(server, c)
	return listen(server, socket)
}

func (controller) Probe(context.Context, *csi.ProbeRequest) (*csi.ProbeResponse, error) {
	return &csi.ProbeResponse{}, nil
}

func (c controller) GetPluginInfo(context.Context, *csi.GetPluginInfoRequest) (*csi.GetPluginInfoResponse, error) {
	return &csi.GetPluginInfoResponse{Name: c.name, VendorVersion: "1"}, nil
}

func (controller) GetPluginCapabilities(context.Context, *csi.GetPluginCapabilitiesRequest) (*csi.GetPluginCapabilitiesResponse, error) {
	service := &csi.PluginCapability_Service{Type: csi.PluginCapability_Service_CONTROLLER_SERVICE}
	return &csi.GetPluginCapabilitiesResponse{Capabilities: []*csi.PluginCapability{
		{Type: &csi.PluginCapability_Service_{Service: service}}}}, nil
}

func (controller) ControllerGetCapabilities(context.Context, *csi.ControllerGetCapabilitiesRequest) (*csi.ControllerGetCapabilitiesResponse, error) {
	rpc := &csi.ControllerServiceCapability_RPC{Type: csi.ControllerServiceCapability_RPC_PUBLISH_UNPUBLISH_VOLUME}
	return &csi.ControllerGetCapabilitiesResponse{Capabilities: []*csi.ControllerServiceCapability{
		{Type: &csi.ControllerServiceCapability_Rpc{Rpc: rpc}}}}, nil
}

func (c controller) ControllerPublishVolume(_ context.Context, request *csi.ControllerPublishVolumeRequest) (*csi.ControllerPublishVolumeResponse, error) {
	return &csi.ControllerPublishVolumeResponse{}, os.WriteFile(disk{c.image, request.NodeId}.attachment(), nil, 0o644)
}

func (c controller) ControllerUnpublishVolume(_ context.Context, request *csi.ControllerUnpublishVolumeRequest) (*csi.ControllerUnpublishVolumeResponse, error) {
	detached := disk{c.image, request.NodeId}
	err := os.RemoveAll(detached.attachment())
	if err == nil && c.exclusive {
		err = detached.disconnect()
	}
	return &csi.ControllerUnpublishVolumeResponse{}, err
}
