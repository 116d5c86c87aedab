#!/usr/bin/env bash
# Start of one broker and one NameServer to the first SEND_OK, without and with the AOT cache; then the
# processor time of two short commands, the second beside a running cluster.
#
#   benchmarks/start-costs.sh [ROUNDS] [SYSTEM]     default: 5 rocketmq
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
rounds="${1:-5}"
system="${2:-rocketmq}"
scratch="$(mktemp -d)"
trap '"$root/ordeal" cluster down --store "$scratch" >/dev/null 2>&1; rm -rf "$scratch"' EXIT

echo "without an AOT cache:"
mkdir "$scratch/ordeal"
touch "$scratch/ordeal/aot" # a file where the folder of the caches would be
TOPOLOGY=single XDG_CACHE_HOME="$scratch" "$root/benchmarks/start-and-failover.sh" "$rounds" "$system"
echo "with the cache:"
TOPOLOGY=single "$root/benchmarks/start-and-failover.sh" "$rounds" "$system"

"$root/ordeal" cluster up --topology single --store "$scratch" >/dev/null
commands() {
  local TIMEFORMAT='%U %S' i
  for ((i = 0; i < rounds; i++)); do { time "$root/ordeal" "$@" >/dev/null; } 2>&1; done |
    awk '{ print $1 + $2 }' | sort -n |
    awk -v name="$1 ${2:-}" '{ all[NR] = $1 } END { printf "ordeal %-16s %.2f s of processor time\n", name, all[int((NR + 1) / 2)] }'
}
commands --version
commands cluster status --store "$scratch"
