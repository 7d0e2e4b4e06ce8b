apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$SOCKET
staticPodPath: ""
volumePluginDir: $DIR/volume-plugins
resolvConf: ""
nodeLeaseDurationSeconds: $LEASE_SECONDS
nodeStatusUpdateFrequency: $STATUS_INTERVAL
nodeStatusReportFrequency: $REPORT_INTERVAL
# Nobody asks it for logs or figures.
enableServer: false
authentication: {anonymous: {enabled: false}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
healthzPort: 0
# The machine is shared with others.
failSwapOn: false
failCgroupV1: false
cgroupDriver: $CGROUP_DRIVER
protectKernelDefaults: true
makeIPTablesUtilChains: false
oomScoreAdj: 0
maxOpenFiles: 20000
volumeStatsAggPeriod: 0s
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 50Mi, nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%", imagefs.inodesFree: "0%"}
