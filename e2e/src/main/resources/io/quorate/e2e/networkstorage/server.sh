# Runs one step on the storage server, whose mounts, /run and /var/lib are its own.
set -eu
export CEPH_CONF="$(dirname "$0")/ceph.conf" PATH=/usr/sbin:/usr/bin
# A command's output is its result, so the rest goes to a log.
exec 3>&1 >>"$(dirname "$0")/server.log"
cd /var/lib

prepare() {
  mount -t overlay -o "lowerdir=$1:/usr" overlay /usr
  mkdir -p ceph/mon ceph/osd nfs/ganesha /run/rpcbind $EXPORT
  # rpcbind exits without its user.
  { cat /etc/passwd; echo _rpc:x:65533:65534::/run/rpcbind:/usr/sbin/nologin; } >passwd
  mount --bind passwd /etc/passwd
  mkfs.ext4 -q export.img 256M
  mount -o loop export.img $EXPORT
  ceph-mon -i a --mkfs
}

create_pool() {
  ceph osd create
  ceph-osd -i 0 --mkfs
  ceph osd pool create rbd 8
}

create() {
  case $1 in
    nfs) mkdir "$EXPORT/$2"; return ;;
    ext4) mkfs.ext4 -q "$2.img" 32M ;;
    # The smallest size that mkfs.xfs accepts.
    xfs) truncate -s 300M "$2.img"; mkfs.xfs -q "$2.img" ;;
  esac
  rbd import --no-progress "$2.img" "$2"
  rm "$2.img"
}

# Prints a digest, whether the file system is consistent, and the distinct lines of the workload's files.
inspect() {
  if [ "$1" = nfs ]; then inspect_directory "$EXPORT/$2"; else inspect_image "$@"; fi
}

inspect_directory() {
  { find "$1" -printf '%p %T@\n' | sort; cat "$1/cached" "$1/synced"; } | sha256sum >&3
  echo consistent >&3
  sort -u "$1/cached" "$1/synced" >&3
}

inspect_image() {
  copy=$(mktemp -dp /var/lib)
  rbd export --no-progress "$2" "$copy/image"
  sha256sum <"$copy/image" >&3
  if [ "$1" = ext4 ]; then check="e2fsck -fn"; else check="xfs_repair -n"; fi
  if $check "$copy/image" 2>&1; then echo consistent >&3; else echo corrupt >&3; fi
  mkdir "$copy/files"
  # A corrupt file system may not mount, or lack the files.
  if mount -o loop,ro "$copy/image" "$copy/files" 2>&1; then
    sort -u "$copy/files/cached" "$copy/files/synced" 2>&1 >&3 || true
    umount "$copy/files"
  fi
  rm -r "$copy"
}

"$@"
