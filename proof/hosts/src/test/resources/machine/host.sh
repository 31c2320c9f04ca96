#!/bin/bash
# Boots one host: host.sh NAME ADDRESS PID-OF-ALL-HOSTS TREE JAVA-HOME
#
# This is process 1 of the host, in its own network, mount, PID, IPC and UTS namespaces. The disk is an overlay over
# TREE: all programs that are installed in it are there, and what the host writes stays on its own disk, even after a power
# cut. /run, /tmp and /dev/shm are new after each boot. SIGKILL to this process cuts the power.
set -euo pipefail
name=$1 address=$2 switch=/proc/$3/ns/net tree=$4 java=$5
disk=/mnt/$name root=/mnt/$name/root

mount --make-rprivate /
mkdir -p "$disk"/{written,work,root}
mount -t overlay overlay -o "lowerdir=$tree,upperdir=$disk/written,workdir=$disk/work" "$root"
mount --rbind /dev "$root/dev"
mount -t tmpfs -o mode=1777 tmpfs "$root/dev/shm"
mount -t tmpfs -o mode=1777 tmpfs "$root/tmp"
mount -t tmpfs -o mode=755 tmpfs "$root/run"
# The guests are emulated. With a /dev/kvm that QEMU's user can't open, libvirt would probe QEMU for ten seconds before each start.
if [[ -e /dev/kvm ]]; then install -m 600 /dev/null "$root/run/no-kvm" && mount --bind "$root/run/no-kvm" "$root/dev/kvm"; fi
mkdir -p "$root/run/lock" "$root/run/resource-agents" "$root/shared"
mount --bind /mnt/shared "$root/shared"
# Tests run programs on the host with their own Java. That of Debian has its settings in /etc.
for folder in "$java" /etc/java-*; do
    if [[ -d $folder && ! -d $tree$folder ]]; then mkdir -p "$root$folder" && mount --bind -o ro "$folder" "$root$folder"; fi
done
mount -t proc proc "$root/proc"
mount -t sysfs sysfs "$root/sys"

# The network cable. The port of a host whose power was just cut may still exist for a moment.
hostname "$name"
ip link set lo up
nsenter --net="$switch" ip link delete "$name" 2>/dev/null || true
until ip link add eth0 address "02:00:00:00:00:0${address##*.}" type veth peer name "$name" netns "$switch" 2>/dev/null; do sleep 0.02; done
nsenter --net="$switch" ip link set "$name" master switch up
# For guests with a network. It has a cable of its own, so that it can fail without the cluster's.
if [[ -e $root/etc/bridged ]]; then
    ip link add lan address "02:00:00:00:01:0${address##*.}" up type bridge forward_delay 0
    nsenter --net="$switch" ip link delete "lan-$name" 2>/dev/null || true
    until ip link add eth1 master lan up type veth peer name "lan-$name" netns "$switch" 2>/dev/null; do sleep 0.02; done
    nsenter --net="$switch" ip link set "lan-$name" master lan up
    ip address add "10.78.0.${address##*.}/24" dev lan
fi
ip address add "$address/24" dev eth0
ip link set eth0 up

read -r pid _ </proc/self/stat
# A test may put systemd in the place of this script. It gets a control group of its own.
if [[ -s $root/etc/systemd-control-group ]]; then echo 0 >"$(<"$root/etc/systemd-control-group")/cgroup.procs"; fi
cd "$root"
mkdir -p .machine
pivot_root . .machine
hash -r
umount -l /.machine
# libvirt counts a file's users in its attributes, and forgets them when the boot time changes. A test host's never does.
[[ ! -d /serial ]] || python3 -IS - <<'END'
import os
for file in os.scandir("/serial"):
    for name in os.listxattr(file):
        if name.startswith("trusted.libvirt."):
            os.removexattr(file, name)
END
if [[ -s /etc/systemd-control-group ]]; then exec unshare --cgroup bash /usr/local/sbin/become-systemd "$pid"; fi
if [[ -x /etc/at-boot ]]; then /etc/at-boot; fi
echo "up $pid"
exec </dev/null >/run/console 2>&1
# Process 1 inherits the orphans; bash reaps them while it waits.
while :; do sleep infinity & wait; done
