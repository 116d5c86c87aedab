#!/usr/bin/env bash
# Measures Apache RocketMQ for docs/choosing.md: every topology, flush mode and kind of settings under
# each fault. It takes many hours, so it runs only what benchmarks/apache-matrix/entries lacks, whichever
# commit measured that, and writes the page after every run.
#
#   benchmarks/apache-matrix.sh [SEEDS [FAULT...]]      default: 3 seeds, all faults
#
# Run directories go below STORE (store/apache-matrix). ROWS selects rows, such as ROWS="controller:hardened".
set -euo pipefail
shopt -s nullglob
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
seeds="${1:-3}"
if ! [ "$seeds" -gt 0 ] 2>/dev/null; then
  sed -n '2,8s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
  exit 64
fi
faults=("${@:2}")
[ ${#faults[@]} -gt 0 ] || faults=(kill:leader power-loss:all@setup=durable power-loss:leader@setup=durable
  disk-loss:leader kill:leaders partition:leader-site partition:to-controllers partition:from-controllers)
# A row is TOPOLOGY:SETTINGS[,PROPERTY...][:VERSION[:FLUSH]]. The kinds of controllers are tried in pairs:
# any two choices of settings, election, type, placement and flush mode meet in some row.
unclean=enableElectUncleanMaster=true jraft=controllerType=jRaft apart=enableControllerInNamesrv=false
rows="${ROWS:-controller:default controller:hardened sync-master:default sync-master:hardened
  async-master:default dledger:default single:default controller:default:5.1.0
  controller:default,$jraft,$apart,$unclean::async controller:default,$jraft,$unclean::sync
  controller:hardened,$apart,$unclean::async controller:hardened,$jraft,$apart::sync}"
published="$root/benchmarks/apache-matrix"
store="${STORE:-store/apache-matrix}"
mkdir -p "$published/entries"

# An entry is named by its cell, its seed, and a hash of eight digits over its build and settings.
is_measured() { # topology-flush seed fault settings system
  local entry
  for entry in "$published/entries/$1"-*-"$2"-????????.json; do
    grep -qF "\"fault\" : \"$3\"" "$entry" && grep -qF "\"settings\" : \"$4\"" "$entry" &&
      grep -qF "\"system\" : \"$5\"" "$entry" && ! grep -q '"verdict" : "unknown"' "$entry" && return
  done
  return 1
}

measure() { # row flush fault seed
  local topology settings version flush kind properties property code=0 options=()
  IFS=: read -r topology settings version flush <<<"$1"
  [ "${flush:-$2}" = "$2" ] || return 0
  IFS=, read -r kind properties <<<"$settings"
  local system="rocketmq:${version:-5.5.0}" name="$topology-$2-${3//[^a-z0-9]/-}-$4" label="$kind"
  [ "$kind" = default ] || options=(--hardened)
  for property in $(tr , '\n' <<<"$properties" | LC_ALL=C sort); do # as an entry names them
    options+=(--property "$property")
    label+=", $property"
  done
  ! is_measured "$topology-$2" "$4" "$3" "$label" "$system" || return 0
  local place="$store/${1//[^A-Za-z0-9.]/-}/$name"
  "$root/ordeal" matrix --system "$system" --topology "$topology" --flush "$2" --faults "$3" "${options[@]}" \
    --seed "$4" --seeds 1 --time 15s --dir "$place" </dev/null || code=$?
  [ "$code" -le 2 ] || exit "$code" # 1 and 2 are results
  cp "$place"/entries/*.json "$published/entries/"
  "$root/ordeal" matrix --dir "$published" --page "$published/README.md" || true # no verdict yet
}

for ((seed = 1; seed <= seeds; seed++)); do
  for fault in "${faults[@]}"; do
    for row in $rows; do
      for flush in sync async; do
        measure "$row" "$flush" "$fault" "$seed"
      done
    done
  done
done
