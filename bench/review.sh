#!/usr/bin/env bash
# Reviews generated pasts of 50 VMs, beside a loop of crm_simulate over the first 100 of their inputs.
#
#   bench/review.sh [COUNT]...     how many inputs each past has (default: 4000 and 40000)
#
# PACKING=gz writes the inputs much sooner than bzip2, which Pacemaker uses.
# Needs crm_simulate (Debian: pacemaker-cli-utils), GNU time (Debian: time), and a JDK 25 in JAVA_HOME.
set -euo pipefail
export LC_ALL=C.UTF-8 PATH=$PATH:/usr/sbin

home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
[ $# -gt 0 ] || set -- 4000 40000
folder=$(mktemp -d)
trap 'rm -rf -- "$folder"' EXIT

"$home/bin/systole" --version >/dev/null # builds it, if need be
mvn -q -B -ntp -f "$home/pom.xml" -pl proof/bench -am -Dquick -Dmaven.test.skip=true package </dev/null >&2

for count; do
    past=$folder/$count
    "${JAVA_HOME:?}/bin/java" --enable-native-access=ALL-UNNAMED -cp "$home/proof/bench/target/quick/*:$home/proof/bench/target/quick/lib/*" \
        io.systole.bench.GeneratePast "$count" "${PACKING:-bz2}" "$past"
    began=$EPOCHREALTIME
    for number in {0..99}; do crm_simulate --run --xml-file "$past/pe-input-$number".* >/dev/null; done
    ended=$EPOCHREALTIME
    command time -f '%e %M' -o "$folder/time" "$home/bin/systole" review "$past" >"$folder/review"
    sed -n 2p "$folder/review"
    awk -v count="$count" -v began="$began" -v ended="$ended" '{ loop = (ended - began) * count / 100
        printf "%d inputs: %.1f s, %d MB; the loop would take %.0f s, %.1f times as long\n", count, $1, $2 / 1024, loop, loop / $1 }' "$folder/time"
done
