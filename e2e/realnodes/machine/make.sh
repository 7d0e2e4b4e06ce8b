#!/bin/sh
# Writes the boot files of a virtual machine to a directory: Debian's kernel, and an initial RAM disk.
set -eu
own=$(realpath "$0")
cd "$1"
rm -rf unpacked first *.deb
package=$(LC_ALL=C apt-cache depends linux-image-amd64 | sed -n 's/.*Depends: \(linux-image-[0-9].*\)/\1/p')
apt-get download -q "$package" busybox-static >&2
for file in *.deb; do dpkg -x "$file" unpacked; done
mkdir -p first/bin first/modules
cp unpacked/bin/busybox first/bin/
# Copies a module and its dependencies, and lists them in the order in which they can be loaded.
add() (
  [ ! -e "first/modules/$1.ko" ] || return 0
  cp "$(find unpacked/lib/modules -name "$1.ko")" first/modules/
  for dependency in $(tr '\0' '\n' <"first/modules/$1.ko" | sed -n 's/^depends=//p' | tr , ' '); do add "$dependency"; done
  echo "$1" >>first/modules/order
)
for module in virtio_pci virtio_net virtio_blk 9pnet_virtio 9p overlay veth crc32c_generic ext4 xfs rbd nfsv3 nfsv4 softdog; do
  add $module
done
cat >first/init <<'END'
#!/bin/busybox sh
# The files of the machine that it runs on are the virtual machine's too. What it writes is its own, but for one folder.
/bin/busybox --install -s /bin
mkdir -p /proc /dev /host /own /root
mount -t proc proc /proc
mount -t devtmpfs dev /dev
for module in $(cat /modules/order); do insmod "/modules/$module.ko"; done
for word in $(cat /proc/cmdline); do
  case $word in tick=* | folder=* | begin=*) eval "$word" ;; esac
done
adjtimex -t "$tick" >/dev/null
mount -t 9p -o trans=virtio,version=9p2000.L,msize=512000,cache=loose,ro host /host
mount -t tmpfs own /own
mkdir /own/files /own/work
mount -t overlay -o lowerdir=/host,upperdir=/own/files,workdir=/own/work overlay /root
mkdir -p "/root$folder"
mount -t 9p -o trans=virtio,version=9p2000.L,msize=512000,cache=none folder "/root$folder"
mount --move /dev /root/dev
mount --move /proc /root/proc
exec switch_root /root /bin/sh "$begin"
END
chmod 755 first/init
(cd first && find . | ./bin/busybox cpio -o -H newc | gzip -1) >first.gz
mv unpacked/boot/vmlinuz-* kernel
rm -r unpacked first ./*.deb
cp "$own" make.sh
