#!/usr/bin/env bash
# Looks for false alarms: six default runs of Apache RocketMQ 5.5.1, over all topologies. Ordeal draws
# the seeds. Two runs have one endless loop for each processor beside them. About 35 minutes on two
# cores. Trace every "New" failure. A quiet run must test a power loss, and a fail-over where the
# topology has one, within five minutes.
#
#   benchmarks/false-alarms.sh OUT [TOPOLOGY:quiet|TOPOLOGY:busy]...
#
# Each run gets a folder in OUT. Give the same OUT again to go on after an interruption.
set -euo pipefail
[ $# -ge 1 ] || { echo "Usage: false-alarms.sh OUT [TOPOLOGY:quiet|TOPOLOGY:busy]..." >&2; exit 64; }
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
out="$(realpath -m "$1")"
shift
[ $# -gt 0 ] || set -- controller:quiet dledger:quiet sync-master:quiet single:quiet async-master:busy controller:busy

try() (
  topology="$1" machine="$2"
  mkdir -p "$out/$topology-$machine"
  cd "$out/$topology-$machine"
  if [ ! -s outcome ]; then
    trap 'jobs -p | xargs -r kill' EXIT
    if [ "$machine" = busy ]; then
      for _ in $(seq "$(nproc)"); do
        sh -c 'while :; do :; done' &
      done
    fi
    SECONDS=0 code=0
    "$root/ordeal" run --system 5.5.1 --topology "$topology" --store store >output 2>&1 || code=$?
    [ "$code" -le 2 ] || { tail -n 5 output >&2; exit "$code"; } # no verdict
    echo "$topology, $machine: exit code $code after $SECONDS s" >outcome
  fi
  cat outcome
  python3 - <<'END'
import json
results = json.load(open("store/latest/results.json"))
print("  seed:", json.load(open("store/latest/run.json"))["seed"])
print("  faults:", ", ".join(fault["fault"] for fault in results["faults"] if fault["took"]))
print("  changes of the leader:", sum(proof["leaderChanged"] for proof in results["proven"]))
labels = [(failure.get("known") or {"id": "New"})["id"] for failure in results.get("failures", [])]
print("  failures:", ", ".join(labels) or "none")
END
)

for run in "$@"; do
  try "${run%:*}" "${run#*:}"
done
