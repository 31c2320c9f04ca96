#!/bin/bash
# Boots Xen and its dom0 in QEMU, on a host that serves as the hardware: xen-machine.sh IMAGE NAME ADDRESS CORE
#
# IMAGE is the folder of make-xen-image. The machine's disk is made from its tree, with what the test has installed there on this host.
# Each file /shared/disks/NAME is a further disk, /dev/disk/by-id/NAME, that all machines share, as in a SAN.
set -euo pipefail
image=$1 name=$2 address=$3 tree=$1/tree
exec </dev/null &>"/shared/$name.console"

disks=() letters=bcdefgh
for file in /shared/disks/*; do
    echo "L /dev/disk/by-id/${file##*/} - - - - /dev/vd${letters:${#disks[@]}/4:1}" >>"$tree/etc/tmpfiles.d/disks.conf"
    disks+=(-drive "file=$file,id=${file##*/},format=raw,if=none,file.locking=off" -device "virtio-blk-pci,drive=${file##*/}")
done

# This mount has the files of the tree without what is mounted in it.
mkdir /srv/files
mount --bind "$tree" /srv/files
mke2fs -q -t ext4 -O ^has_journal -d /srv/files /srv/disk 3G

# The processor qemu64 has neither AVX nor SSE4. Defences against side channels only cost time in an emulator.
xen='console=com1 noreboot dom0_mem=1536M,max:1536M bootscrub=no spec-ctrl=no xpti=no pv-l1tf=no smap=no smep=no'
linux="console=hvc0 quiet rw mitigations=off cryptomgr.notests norandmaps init_on_alloc=0 apparmor=0 audit=0 ipv6.disable=1 ADDRESS=$address"
LD_PRELOAD=/srv/slow-clock.so exec qemu-system-x86_64 -accel tcg -cpu qemu64 -m 2304 -nodefaults -display none -no-reboot -serial stdio \
    -kernel "$image/hypervisor" -append "$xen" \
    -initrd "$tree/boot/unpacked $linux systemd.hostname=$name systemd.default_timeout_start_sec=600,$tree/boot/dom0" \
    -drive file=/srv/disk,id=own,format=raw,if=none,cache=unsafe -device virtio-blk-pci,drive=own "${disks[@]}" \
    -netdev tap,id=cable,ifname=machine,script=no,downscript=no -device "virtio-net-pci,netdev=cable,romfile=,mac=02:00:00:00:01:0${address: -1}"
