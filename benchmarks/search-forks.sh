#!/usr/bin/env bash
# Searches forks of 5.5.1 with one bug each, against the release, and writes one line for each to OUT/searches.tsv.
#
#   benchmarks/search-forks.sh OUT TIME SET.yaml [NAME]...
#
# A search ends at its first regression, or after TIME. OUT/NAME/output has the story of a regression: read whether
# it follows from the bug. Default: all forks of the set. A fork that has its line is never tried again.
set -euo pipefail
[ $# -ge 3 ] || { echo "Usage: search-forks.sh OUT TIME SET.yaml [NAME]..." >&2; exit 64; }
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
out="$(realpath -m "$1")" time="$2" set="$(realpath "$3")"
shift 3
names=("$@")
[ $# -gt 0 ] || mapfile -t names < <(awk '$2 == "name:" { print $3 }' "$set")
commit="$(git -C "$root" describe --always --dirty)"
regression='^ *trial [0-9]+: .*: (a regression|larger than in the baseline)$'
mkdir -p "$out"
[ -f "$out/searches.tsv" ] || printf 'fork\toutcome\ttrials\tseconds\tcommit\n' >"$out/searches.tsv"
trap 'jobs -p | xargs -r kill' EXIT

for name in "${names[@]}"; do
  if cut -f 1 "$out/searches.tsv" | grep -qxF "$name"; then continue; fi
  mkdir -p "$out/$name"
  cd "$out/$name"
  [ -d dist ] || "$root/ordeal" dev detect "$set" "$name" --build dist >/dev/null
  SECONDS=0 code=0
  : >output
  ORDEAL_JAVA_OPTIONS="${ORDEAL_JAVA_OPTIONS:-} -Dordeal.search.noShrinking=true" \
    "$root/ordeal" search --system dist:dist --baseline 5.5.1 --time "$time" --store store >>output 2>&1 &
  search=$!
  while kill -0 "$search" 2>/dev/null && ! grep -qE "$regression" output; do sleep 1; done
  seconds=$SECONDS
  kill "$search" 2>/dev/null || true
  wait "$search" || code=$?
  trials="$(sed -nE 's/^Trials: ([0-9]+).*/\1/p' output | tail -n 1)"
  [ -n "$trials" ] || { tail -n 5 output >&2; exit "$code"; } # no result
  outcome=missed
  if grep -qE "$regression" output; then outcome=caught; fi
  printf '%s\t%s\t%s\t%s\t%s\n' "$name" "$outcome" "$trials" "$seconds" "$commit" | tee -a "$out/searches.tsv"
  rm -r dist
done
