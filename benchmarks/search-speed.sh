#!/usr/bin/env bash
# Faults tried with a verdict in a minute: commit f81b3f38 beside the head, in one go, with the ratios.
# Every figure is of the whole command, start and report included. About 15 minutes on two cores.
#
#   benchmarks/search-speed.sh [PART...]     default: all, in this order
#
#   build                          of f81b3f38, with Maven
#   single-old, single-new         power losses of one Apache broker
#   controller-old, controller-new faults of Apache's controller cluster; the first is a separated master
#   reference-old, reference-new   faults of the reference, dledger
#   table                          runs nothing
#
# Output goes to $DIR (default: store/search-speed). A part that has ended there is not run again; delete
# its log to repeat it. The table has all parts that have ended.
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
before=f81b3f38
dir="${DIR:-$root/store/search-speed}"
if [ $# -eq 0 ]; then set -- build {single,controller,reference}-{old,new}; fi
mkdir -p "$dir"
dir="$(cd "$dir" && pwd -P)"
trap 'exit 130' INT

build() {
  if [ -f "$dir/$before/harness/runner/target/ordeal.built" ]; then return; fi
  mkdir -p "$dir/$before"
  git -C "$root" archive "$before" | tar -x -C "$dir/$before"
  ORDEAL_BUILD=always "$dir/$before/ordeal" --version >/dev/null
}

# Each line gets the seconds since the start. Exit codes 0 to 2 are verdicts; Ctrl-C leaves no log.
measure() {
  local launcher="$root/ordeal" begun code
  if [ -f "$dir/$part.log" ]; then return; fi
  case "$part" in *-old) build; launcher="$dir/$before/ordeal" ;; esac
  "$launcher" --version >/dev/null # builds what is not built yet
  echo "$part: ordeal $*" >&2
  begun=$SECONDS
  mkdir -p "$dir/$part"
  { (cd "$dir/$part" && "$launcher" "$@") 2>&1 && code=0 || code=$?; echo "exit $code"; } |
    while IFS= read -r line; do echo "$((SECONDS - begun)) $line"; done >"$dir/$part.part"
  if ! grep -q '^[0-9]* exit [012]$' "$dir/$part.part"; then
    echo "$part gave no verdict: see $dir/$part.part." >&2
    exit 75
  fi
  mv "$dir/$part.part" "$dir/$part.log"
}

# Five faults, twice, of at most 24 s each.
schedule() {
  local at=5000 fault entries=
  for fault in {1,2}:{partition:leader-site,partition:to-controllers,kill:leader,pause:leader,partition:leader}; do
    fault="${fault#*:}"
    entries+="${entries:+,}{\"atMillis\":$at,\"durationMillis\":24000,\"fault\":\"${fault%:*}\",\"target\":\"${fault#*:}\",\"nodes\":[],\"attributes\":{}}"
    at=$((at + 45000))
  done
  echo "{\"seed\":1,\"durationMillis\":$at,\"faults\":[$entries]}"
}

single=(--system rocketmq:5.5.1 --flush sync --seed 1)
load='"load":{"shape":{"queues":2}}'
controller=(run durability --system rocketmq:5.5.1 --topology controller --flush sync --hardened --rate 5 --seed 1)
reference=(run durability --system reference --topology dledger --flush sync --faults kill:leader --seed 1)
for part in "$@"; do
  case "$part" in
    build) build ;;
    single-old) measure run durability "${single[@]}" --topology single --nameservers 1 --faults power-loss:all --time 12s ;;
    single-new) measure explore "${single[@]}" --time 60s ;;
    controller-old)
      echo "{$load}" >"$dir/two-queues.json"
      measure "${controller[@]}" --spec "$dir/two-queues.json" --faults partition:leader-site --time 15s ;;
    controller-new)
      echo "{$load,\"faults\":{\"schedule\":$(schedule)}}" >"$dir/controller.json"
      measure "${controller[@]}" --spec "$dir/controller.json" --verbose ;;
    reference-old) measure "${reference[@]}" --time 12s ;;
    reference-new) measure "${reference[@]}" --rounds 12 --verbose ;;
    table) ;;
    *) echo "There is no part '$part'; the head of $0 names them." >&2; exit 64 ;;
  esac
done

# A run of the old commit has one verdict, whatever its faults. 'unknown' is none.
verdicts() { grep -c '^[0-9]* exit [01]$' "$1" || true; }
rounds() { grep -cE '^[0-9]+ +[0-9]+/[0-9]+ (pass|fail)' "$1" || true; }
images() { grep -oE 'distinct images [0-9]+' "$1" | tail -n 1 | tr -dc 0-9 || true; }
per_minute() { # counter, part
  [ -f "$dir/$2.log" ] || return 0
  awk -v n="$("$1" "$dir/$2.log")" 'END { printf "%.2f", n * 60 / $1 }' "$dir/$2.log"
}
first_word() { grep -s -m 1 -E 'messages are missing|missing, not yet confirmed' "$dir/$1.log" | cut -d' ' -f1 || true; }

line() { # title, old, head, wanted, whether 'more' or 'less' is better
  awk -v title="$1" -v old="$2" -v new="$3" -v wanted="$4" -v gain="$5" 'BEGIN {
    ratio = old > 0 && new > 0 ? sprintf("%.1f", gain == "more" ? new / old : old / new) : "none"
    printf "| %s | %s | %s | %s | %s |\n", title, old == "" ? "not seen" : old, new == "" ? "not seen" : new, ratio, wanted }'
}

echo "| | $before | head | times better | wanted |"
echo "|---|---|---|---|---|"
line "power losses of one Apache broker, a minute" \
  "$(per_minute verdicts single-old)" "$(per_minute images single-new)" 3000 more
line "faults with a verdict a minute, Apache controller" \
  "$(per_minute verdicts controller-old)" "$(per_minute rounds controller-new)" 1.2 more
line "the same, reference dledger" \
  "$(per_minute verdicts reference-old)" "$(per_minute rounds reference-new)" 6 more
line "seconds to the first word of the separated master's loss" \
  "$(first_word controller-old)" "$(first_word controller-new)" 70 less
