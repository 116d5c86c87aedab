#!/usr/bin/env bash
# Measures the newest Apache RocketMQ for docs/choosing.md, into benchmarks/apache-matrix/results.md.
# Interrupted, it continues; use a new STORE for another commit.
#
#   benchmarks/apache-matrix.sh [SEEDS [TOPOLOGY:FLUSH[:hardened]...]]      default: 1 seed, the rows below
#
# Run directories go below STORE (store/apache-matrix).
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
seeds="${1:-1}"
if ! [ "$seeds" -gt 0 ] 2>/dev/null; then
  sed -n '2,7s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
  exit 64
fi
rows=("${@:2}")
[ ${#rows[@]} -gt 0 ] || rows=(sync-master:sync:hardened controller:sync:hardened async-master:async
  controller:async dledger:sync single:sync single:async)
disks=power-loss:leader@setup=durable,power-loss:all@setup=durable,disk-loss:leader
published="$root/benchmarks/apache-matrix"
store="${STORE:-store/apache-matrix}"
trap 'exit 130' INT

measure() { # name, faults, further options
  "$root/ordeal" matrix --system rocketmq --topology "$topology" --flush "$flush" ${hardened:+--hardened} \
    --seeds "$seeds" --time 15s --store "$store/${row//:/-}-$1" --faults "${@:2}" </dev/null ||
    [ $? -le 2 ] # 1 and 2 are results
}

for row in "${rows[@]}"; do
  IFS=: read -r topology flush hardened <<<"$row"
  # Speed is measured on plain disks only.
  measure plain kill:leader,partition:leader-site --full-load --warm-up 10m
  # Without an election, brokers are back in seconds, and a slave that differs stays so.
  case "$topology" in controller | dledger) recovery=60s ;; *) recovery=20s ;; esac
  measure disks "$disks" --recovery "$recovery"
done

# The runs are not published, so the links to them go.
cat "$store"/*/matrix/summary.md | sed -E 's/\[(run [0-9]+)\]\([^)]*\)/\1/g' >"$published/results.md"
