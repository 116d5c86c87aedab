#!/usr/bin/env bash
# Runs the commands of docs/findings.md, and says whether each ends with the id of its finding.
# Timing varies: a finding may not show.
#
#   benchmarks/findings.sh [ID...]     default: all that have a command; about 45 minutes on two cores
#
# Runs go below DIR (store/findings). A command that has ended there is not run again.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
mkdir -p "${DIR:=$root/store/findings}"
dir="$(cd "$DIR" && pwd -P)"
trap 'exit 130' INT
missed=0

while read -r id _ command; do
  [ $# = 0 ] || [[ " $* " == *" $id "* ]] || continue
  place="$dir/$(cksum <<<"$command" | cut -d' ' -f1)" # some findings share a command
  if [ ! -f "$place/log" ]; then
    mkdir -p "$place"
    # shellcheck disable=SC2086  # the command is words
    (cd "$place" && "$root/ordeal" $command </dev/null >part 2>&1) || [ $? -le 2 ] ||
      { echo "$id gave no verdict: see $place/part." >&2 && exit 75; }
    mv "$place/part" "$place/log"
  fi
  report="$(grep -rlE --include=report.html "(findings |\()$id" "$place" | head -n 1 || true)"
  if [ -n "$report" ] && grep -qE "[( ]$id\)" "$place/log"; then
    echo "$id: shown$(! grep -qE '[Nn]ot recognised|New: |\(new\)' "$place/log" || echo ', beside a new failure'); $report"
  else
    echo "$id: NOT shown; $place/log"
    missed=1
  fi
done < <(awk -F'"' '/^<a id=/ { id = $2 } /^ordeal / { print id, $0 }' "$root/docs/findings.md")
exit "$missed"
