#!/bin/bash
# Boots a machine in User-mode Linux, on a host that serves as its hardware: machine.sh IMAGE NAME ADDRESS CORE [KERNEL-OPTION...]
#
# IMAGE is the folder of make-machine-image. The host's own disk takes what the machine writes, so the image stays as it is.
set -euo pipefail
image=$1 name=$2 address=$3 core=$4 tree=$1/tree
shift 4

mkdir -p "/shared/serial/$name"
mount --bind /shared "$tree/shared"
mount --bind "$image" "$tree/mnt"

# Each system call of the machine is a switch between two processes, which is quickest on one core.
# Without gro=1 the machine drops the large frames of a bulk transfer, and so a migration stalls.
exec taskset --cpu-list "$core" chroot "$tree" linux.uml mem=2G ubd0=/srv/written,/mnt/disk root=/dev/ubda rw hostfs=/shared \
    "vec0:transport=tap,ifname=machine,gro=1,mac=02:00:00:00:01:0${address: -1}" con=null con0=null,fd:1 uml_dir=/srv \
    security=apparmor quiet "systemd.hostname=$name" "systemd.setenv=ADDRESS=$address" systemd.default_timeout_start_sec=600 "$@" \
    </dev/null &>"/shared/$name.console"
