#!/usr/bin/env bash
# Faults tried with a verdict in a minute: commit f81b3f38 beside the head, in one go, with the ratios.
# Every figure is of the whole command, start and report included. About 12 minutes, and one build.
#
#   benchmarks/search-speed.sh [ROW...]     default: 1 2 3 4
#
#   1  power losses of one Apache broker     3  faults of the reference, dledger
#   2  faults of Apache's controller cluster 4  seconds to the first word of the separated master's loss
#
# Output goes to $DIR (default: store/search-speed). What has ended there is not run again; delete a
# log to repeat it. Rows 2 and 4 share their runs. RUN=never only prints the table.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
before=f81b3f38
dir="${DIR:-$root/store/search-speed}"
if [ $# -eq 0 ]; then set -- 1 2 3 4; fi
for row in "$@"; do
  case "$row" in [1-4]) ;; *) echo "There is no row '$row': give 1 to 4." >&2; exit 64 ;; esac
done
mkdir -p "$dir"
dir="$(cd "$dir" && pwd -P)"

# Each line gets the seconds since the start. Exit codes 0 to 2 are verdicts; Ctrl-C leaves no log.
measure() {
  local name="$1" launcher="$2" begun code
  shift 2
  if [ -f "$dir/$name.log" ] || [ "${RUN:-}" = never ]; then return; fi
  if [ "$launcher" = "$old" ] && [ ! -f "$old" ]; then
    mkdir -p "$dir/$before"
    git -C "$root" archive "$before" | tar -x -C "$dir/$before"
  fi
  "$launcher" --version >/dev/null # builds what is not built yet
  echo "$name: ordeal $*" >&2
  begun=$SECONDS
  mkdir -p "$dir/$name"
  { (cd "$dir/$name" && "$launcher" "$@") 2>&1 && code=0 || code=$?; echo "exit $code"; } |
    while IFS= read -r line; do echo "$((SECONDS - begun)) $line"; done >"$dir/$name.part"
  if ! grep -q '^[0-9]* exit [012]$' "$dir/$name.part"; then
    echo "$name gave no verdict: see $dir/$name.part." >&2
    exit 75
  fi
  mv "$dir/$name.part" "$dir/$name.log"
}
trap 'exit 130' INT

seconds() { tail -n 1 "$dir/$1.log" | cut -d' ' -f1; }
# A run of the old commit has one verdict, whatever its faults.
verdicts() { grep -cE '^[0-9]+ (pass|fail):' "$dir/$1.log" || true; }
rounds() { grep -cE '^[0-9]+ +[0-9]+/[0-9]+ (pass|fail)' "$dir/$1.log" || true; }
images() { grep -oE 'distinct images [0-9]+' "$dir/$1.log" | tail -n 1 | tr -dc 0-9 || true; }
per_minute() { awk -v n="$("$1" "$2")" -v s="$(seconds "$2")" 'BEGIN { printf "%.2f", n * 60 / s }'; }
first_word() { grep -m 1 -E 'messages are missing|missing, not yet confirmed' "$dir/$1.log" | cut -d' ' -f1 || true; }

# line TITLE OLD HEAD WANTED GAIN_IS; GAIN_IS is 'more' or 'less'
line() {
  awk -v title="$1" -v old="$2" -v new="$3" -v wanted="$4" -v gain="$5" 'BEGIN {
    ratio = old > 0 && new > 0 ? sprintf("%.1f", gain == "more" ? new / old : old / new) : "none"
    printf "| %s | %s | %s | %s | %s |\n", title, old == "" ? "not seen" : old, new == "" ? "not seen" : new, ratio, wanted }'
}

old="$dir/$before/ordeal"
new="$root/ordeal"
single=(--system rocketmq:5.5.1 --flush sync)
controller=(run durability --system rocketmq:5.5.0 --topology controller --flush sync --hardened --seed 1)
reference=(run durability --system reference --topology dledger --flush sync --seed 1)
# The head begins with the fault that the old commit gets, and goes on with those that it also has.
cat >"$dir/controller.json" <<'JSON'
{ "seed": 1, "durationMillis": 230000, "faults": [
  { "atMillis": 2000, "durationMillis": 24000, "fault": "partition", "target": "leader-site", "nodes": [], "attributes": {} },
  { "atMillis": 50000, "durationMillis": 24000, "fault": "kill", "target": "leader", "nodes": [], "attributes": {} },
  { "atMillis": 95000, "durationMillis": 24000, "fault": "pause", "target": "leader", "nodes": [], "attributes": {} },
  { "atMillis": 140000, "durationMillis": 24000, "fault": "partition", "target": "to-controllers", "nodes": [], "attributes": {} },
  { "atMillis": 185000, "durationMillis": 24000, "fault": "kill", "target": "leader", "nodes": [], "attributes": {} }
] }
JSON

for row in "$@"; do
  case "$row" in
    1)
      measure single-old "$old" run durability "${single[@]}" --topology single --nameservers 1 \
        --faults power-loss:all --time 12s --seed 1
      measure single-new "$new" explore "${single[@]}" --time 60s ;;
    2 | 4)
      measure controller-old "$old" "${controller[@]}" --faults partition:leader-site --time 15s
      measure controller-new "$new" "${controller[@]}" --schedule "$dir/controller.json" ;;
    3)
      measure reference-old "$old" "${reference[@]}" --faults kill:leader --time 12s
      measure reference-new "$new" "${reference[@]}" --faults kill:leader --rounds 12 ;;
  esac
done

echo "| | $before | head | times better | wanted |"
echo "|---|---|---|---|---|"
for row in "$@"; do
  case "$row" in
    1) line "power losses of one Apache broker, a minute" \
      "$(per_minute verdicts single-old)" "$(per_minute images single-new)" 3000 more ;;
    2) line "faults with a verdict a minute, Apache controller" \
      "$(per_minute verdicts controller-old)" "$(per_minute rounds controller-new)" 1.2 more ;;
    3) line "the same, reference dledger" \
      "$(per_minute verdicts reference-old)" "$(per_minute rounds reference-new)" 6 more ;;
    4) line "seconds to the first word of the separated master's loss" \
      "$(first_word controller-old)" "$(first_word controller-new)" 70 less ;;
  esac
done
