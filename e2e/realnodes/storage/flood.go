package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

const (
	floodPods     = 200 // three times as many as may wait in the agent
	floodInterval = 5 * time.Second
	floodDuration = 5 * time.Minute
)

// flood asks for the volumes of pods that no group admits. Like a kubelet, it opens a connection for each call. It prints the
// result of each call.
func flood(socket string) {
	ctx, cancel := context.WithTimeout(context.Background(), floodDuration)
	defer cancel()
	var pods sync.WaitGroup
	for pod := range floodPods {
		time.Sleep(floodInterval / floodPods)
		pods.Go(func() {
			for ctx.Err() == nil {
				fmt.Println(publish(ctx, socket, fmt.Sprint("flood-", pod)))
				time.Sleep(floodInterval)
			}
		})
	}
	pods.Wait()
}

func publish(ctx context.Context, socket, pod string) error {
	connection, err := grpc.NewClient("unix://"+socket, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return err
	}
	defer connection.Close()
	_, err = csi.NewNodeClient(connection).NodePublishVolume(ctx, &csi.NodePublishVolumeRequest{
		TargetPath:    "/var/lib/kubelet/pods/" + pod + "/volumes/kubernetes.io~csi/quorate-votes/mount",
		VolumeContext: map[string]string{"csi.storage.k8s.io/pod.uid": pod}})
	return err
}
