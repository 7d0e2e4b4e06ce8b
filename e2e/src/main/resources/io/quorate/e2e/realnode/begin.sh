# Prepares a virtual machine as a node with cgroup v2 and its own disk, and then starts systemd as its init.
export PATH=$CONTAINERD:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
exec >>$DIR/log/begin.log 2>&1
mount --make-rshared /
set -e
mount -t sysfs sysfs /sys
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount -t tmpfs run /run
mkdir -p /dev/pts /dev/shm
mount -t devpts devpts /dev/pts
mount -t tmpfs shm /dev/shm
mount /dev/vda /mnt
mkdir -p /mnt/lib /mnt/log
mount --bind /mnt/lib /var/lib
mount --bind /mnt/log /var/log
# Otherwise each volume would appear here too, and double the work of systemd and the kubelet.
umount /mnt
mkdir -p $DIR/log/pods /var/log/pods
mount --bind $DIR/log/pods /var/log/pods
mknod -m 600 $WATCHDOG c 10 130
# Unlike a real node, the machine has its own devices, so privileged containers may use them.
# The native snapshotter copies the image for each container, which can take minutes under emulation.
sed -e /privileged_without_host_devices/d -e 's/snapshotter = "native"/snapshotter = "overlayfs"/' $DIR/containerd.toml >/run/containerd.toml
cat $DIR/machine-id >/etc/machine-id
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000 net/ipv4/ip_forward=1; do
  echo "${setting#*=}" >"/proc/sys/${setting%=*}"
done
hostname $NAME
ip link set lo up
ip addr add $ADDRESS/24 dev eth0
ip link set eth0 up
ip route add default via $GATEWAY
for route in $ROUTES; do ip route add "${route%,*}" via "${route#*,}"; done

# The machine shares the host's files, so it must start none of the host's units.
mkdir /run/units
printf '[Unit]\nDefaultDependencies=no\n' >/run/units/node.target
# While the kubelet and containerd start a pod, they would otherwise leave the agent too little time to renew its votes.
printf '[Unit]\nDefaultDependencies=no\n[Slice]\nCPUWeight=20\n' >/run/units/system.slice
unit() {
  echo "Wants=$1.service" >>/run/units/node.target
  cat >/run/units/$1.service <<END
[Unit]
DefaultDependencies=no
StartLimitIntervalSec=0
[Service]
Environment=PATH=$PATH HOME=$DIR HTTP2_READ_IDLE_TIMEOUT_SECONDS=8 HTTP2_PING_TIMEOUT_SECONDS=8
ExecStart=$2
Restart=always
RestartSec=1
Delegate=yes
KillMode=process
StandardOutput=append:$DIR/log/$1.log
END
}
# Runs the commands of the test, which arrive as a file so that they need no network.
cat >/run/commands.sh <<END
while sleep 1; do
  if [ -e $DIR/command ]; then
    sh -e $DIR/command >$DIR/output 2>&1
    echo \$? >$DIR/status
    rm $DIR/command
  fi
done
END
unit containerd "$CONTAINERD/containerd -c /run/containerd.toml"
unit kubelet "$KUBELET --config=$DIR/kubelet.yaml --kubeconfig=$KUBECONFIG --hostname-override=$NAME --node-ip=$ADDRESS"
unit commands "/bin/sh /run/commands.sh"
for service in $DIR/services/*; do
  [ ! -e $service ] || unit ${service##*/} "$(cat $service)"
done
# systemd would otherwise take the machine for the container in which the host may run.
rm -f /.dockerenv
export SYSTEMD_UNIT_PATH=/run/systemd/system.control:/run/systemd/transient:/run/units SYSTEMD_GENERATOR_PATH=/run/none
export SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/run/none
exec $SYSTEMD --system --unit=node.target --log-target=console
