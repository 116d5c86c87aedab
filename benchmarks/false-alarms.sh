#!/usr/bin/env bash
# Looks for false alarms: ten default runs of the reference broker, ten of Apache RocketMQ 5.5.1, and
# two tests of a folder with broker configuration files. Ordeal draws the seeds. Half of the runs have
# one endless loop for each processor beside them. About two hours on two cores.
#
#   benchmarks/false-alarms.sh OUT CONF
#
# Each run gets a folder in OUT. Give the same OUT again to go on after an interruption.
set -euo pipefail
[ $# -eq 2 ] || { echo "Usage: false-alarms.sh OUT CONF" >&2; exit 64; }
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
out="$(realpath -m "$1")" conf="$(realpath -e "$2")"

try() (
  name="$1" machine="$2"
  shift 2
  mkdir -p "$out/$name-$machine"
  cd "$out/$name-$machine"
  if [ ! -s outcome ]; then
    trap 'jobs -p | xargs -r kill' EXIT
    if [ "$machine" = busy ]; then
      for _ in $(seq "$(nproc)"); do
        sh -c 'while :; do :; done' &
      done
    fi
    SECONDS=0 code=0
    "$root/ordeal" "$@" >output 2>&1 || code=$?
    [ "$code" -lt 128 ] || exit "$code"
    echo "$name, $machine: exit code $code after $SECONDS s" >outcome
  fi
  cat outcome
)

for machine in busy quiet; do
  turn=0
  for topology in dledger controller sync-master single async-master; do
    turn=$((turn + 1))
    try "$topology" "$machine" run --system 5.5.1 --topology "$topology"
    try "reference-$turn" "$machine" run
  done
  try test "$machine" test "$conf"
done
