#!/bin/sh
# Unpacks Debian's Ceph and NFS-Ganesha into a directory, with the dependencies that this machine lacks. It installs and starts nothing.
set -eu
own=$(realpath "$0")
cd "$1"
rm -rf root ./*.deb
wanted="ceph-mon ceph-osd ceph-common rbd-fuse nfs-ganesha nfs-ganesha-vfs rpcbind xfsprogs"
plan=$(LC_ALL=C apt-get install --simulate --no-install-recommends $wanted)
apt-get download -q $wanted $(echo "$plan" | sed -n 's/^Inst \([^ ]*\) .*/\1/p') >&2
# Everything goes below /usr, so that one overlay mount makes it available.
for directory in bin sbin lib; do
  mkdir -p root/usr/$directory
  ln -s usr/$directory root/$directory
done
for file in *.deb; do dpkg-deb --fsys-tarfile "$file" | tar -x --keep-directory-symlink -C root; done
rm ./*.deb
cp "$own" make.sh
