#!/usr/bin/env bash
# Gates builds of Apache RocketMQ with the policy of 'ordeal gate --init', and writes one line for each to OUT/series.tsv.
#
#   benchmarks/gate-series.sh OUT [SERIES]... [-- OPTIONS OF THE GATE]
#
#   harmless   twenty builds of 5.5.1 with a harmless change each, against 5.5.1; every fourth has one
#              endless loop for each processor beside it. The gate should open.
#   forks      each fork with a bug that the gate has caught before, against 5.5.1, under the rule that
#              caught it. It should close. RULES=REGEX selects the forks by that rule.
#   releases   5.3.3 with controllers and 5.5.0 against 5.5.1, and 5.5.1 without a baseline should close it.
#              The reference should open it.
#
# Default: all three. The builds share the baseline's results, so the first takes longest. Give the same OUT
# again to go on after an interruption; a build that has its line is never tried again.
# BUSY_EVERY=N gives the loops to every Nth harmless build instead.
set -euo pipefail
[ $# -ge 1 ] || { echo "Usage: gate-series.sh OUT [harmless|forks|releases]... [-- OPTIONS OF THE GATE]" >&2; exit 64; }
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
out="$(realpath -m "$1")"
shift
series=()
while [ $# -gt 0 ] && [ "$1" != -- ]; do series+=("$1"); shift; done
[ $# -eq 0 ] || shift
options=("$@")
[ ${#series[@]} -gt 0 ] || series=(harmless forks releases)
commit="$(git -C "$root" describe --always --dirty)"
mkdir -p "$out/gate-baseline"
[ -f "$out/series.tsv" ] || printf 'build\tmachine\texpected\tgate\tseconds\tcommit\n' >"$out/series.tsv"

has_line() { cut -f 1 "$out/series.tsv" | grep -qxF "$1"; }

gate() ( # name, quiet or busy, expected outcome, system, options of --init and --run
  name="$1" machine="$2" expected="$3" system="$4"
  shift 4
  if has_line "$name"; then exit 0; fi
  mkdir -p "$out/$name/store"
  cd "$out/$name"
  ln -sfn "$out/gate-baseline" store/gate-baseline
  [ -f ordeal-policy.yaml ] || "$root/ordeal" gate --init --system "$system" >output
  trap 'jobs -p | xargs -r kill' EXIT
  if [ "$machine" = busy ]; then
    for _ in $(seq "$(nproc)"); do
      timeout 2h sh -c 'while :; do :; done' &
    done
  fi
  SECONDS=0 code=0
  "$root/ordeal" gate --run --system "$system" --store store "$@" "${options[@]}" >>output 2>&1 || code=$?
  [ "$code" -le 1 ] || { tail -n 5 output >&2; exit "$code"; } # no decision
  # Only a failure is a catch: a gate also closes for lack of results.
  outcome=unknown
  if [ "$code" -eq 0 ]; then outcome=open; elif grep -q '<failure' store/junit.xml; then outcome=closed; fi
  printf '%s\t%s\t%s\t%s\t%s\t%s\n' "$name" "$machine" "$expected" "$outcome" "$SECONDS" "$commit" | tee -a "$out/series.tsv"
)

fork() { # file of the set, name, quiet or busy, expected outcome, options of --run
  if has_line "$2"; then return; fi
  "$root/ordeal" dev detect "$1" "$2" --build "$out/$2/dist" >/dev/null
  gate "$2" "$3" "$4" "dist:$out/$2/dist" "${@:5}"
  rm -r "${out:?}/$2/dist"
}

for one in "${series[@]}"; do
  case "$one" in
    harmless)
      for i in $(seq 20); do
        machine=quiet
        [ $((i % ${BUSY_EVERY:-4})) -ne 0 ] || machine=busy
        fork "$root/benchmarks/forks/harmless.yaml" "harmless-$i" "$machine" open
      done
      ;;
    forks)
      for file in "$root"/benchmarks/forks/*.yaml; do
        mapfile -t caught < <(awk -v rules="^(${RULES:-.*})$" '$2 == "name:" { name = $3 } $1 == "caughtBy:" && $2 ~ rules { print name, $2 }' "$file")
        for pair in "${caught[@]}"; do
          fork "$file" "${pair% *}" quiet closed --only "${pair#* }"
        done
      done
      ;;
    releases)
      gate 5.3.3 quiet closed rocketmq:5.3.3 --baseline rocketmq:5.5.1 --topology controller
      gate 5.5.0 quiet closed rocketmq:5.5.0 --baseline rocketmq:5.5.1
      gate 5.5.1 quiet closed rocketmq:5.5.1
      gate reference quiet open reference
      ;;
    *) echo "There is no series called '$one'." >&2; exit 64 ;;
  esac
done
awk -F '\t' 'NR > 1 { all[$3]++; right[$3] += $3 == $4 } END { for (e in all) printf "%s as expected: %d of %d\n", e, right[e], all[e] }' "$out/series.tsv"
