#!/usr/bin/env bash
# Measures the simulation. Each row has a run's exit code, faults, lost messages, hash of the history,
# failures, their anomalies, and options.
#
#   benchmarks/simulation.sh speed [N]     faults a minute: N simulated trials (14), and one real cluster
#   benchmarks/simulation.sh pairs [N] [BUILD...]
#                                          N pairs (100) of the gate's trials on 5.5.1 and each build: a harmless one
#                                          that changes timing, 5.5.0 and 5.4.0. It goes on from the rows in DIR.
#   benchmarks/simulation.sh repeat [N]    N seeds (100) over all topologies, in two JVMs and two orders
#   benchmarks/simulation.sh power [N]     N seeds (100) of a power loss of one broker, for each flush mode
#   benchmarks/simulation.sh findings [N]  each finding that has a specification, with N seeds (1)
#   benchmarks/simulation.sh repairs [N]   the findings with a repair or a setting that prevents them, with N seeds (1)
#   benchmarks/simulation.sh forks         each fork that a gate has caught, in one trial like the rule that caught it
#   benchmarks/simulation.sh reference [N] N seeds (1000) of mixed faults on the reference broker
#   benchmarks/simulation.sh given         the trials of standard input: options of 'ordeal run', one trial a line
#
# Runs go below DIR (store/simulation). THREADS trials run at once (one for each processor).
set -euo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)"
mkdir -p "${DIR:=$root/store/simulation}"
: "${THREADS:=$(getconf _NPROCESSORS_ONLN)}"

"$root/ordeal" --version >/dev/null # builds what is not built yet
[ "${ORDEAL_BUILD:-}" = never ] || (cd "$root" && mvn -q -pl harness/cli -am -DskipTests test-compile)
. "$root/reference-broker/bin/launch.bash" # finds the JDK
lib=("$root"/harness/cli/target/lib/*.jar "$root"/harness/cli/target/test-classes)

series() { # threads
  "$jdk/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xmx2g \
    -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dordeal.home="$root" -Dslf4j.internal.verbosity=ERROR \
    -Drmq.logback.configurationFile=org/ordeal/cli/no-client-log.xml \
    -cp "$(IFS=:; printf '%s' "${lib[*]}")" org.ordeal.cli.bench.RunSeries "$DIR" "$1"
}

seeds() { # count options
  local seed
  for ((seed = 1; seed <= $1; seed++)); do echo "$2 --seed=$seed"; done
}

faults_a_minute() { # threads; prints the figure of all trials, and that of their second half
  local begun=$SECONDS row
  series "$1" | while read -r row; do echo "$((SECONDS - begun)) $row"; done | tee "$DIR/rows" >&2
  awk '{ at[NR] = $1; faults[NR] = faults[NR - 1] + $3 }
    END { half = int(NR / 2); print 60 * faults[NR] / at[NR], 60 * (faults[NR] - faults[half]) / (at[NR] - at[half]) }' "$DIR/rows"
}

trial_like() { # a rule of the first policy
  local features='application --rate=10 --clients=1'
  case "$1" in
    acks-sync-master) echo 'acknowledgements --topology=sync-master --nodes=3 --property=inSyncReplicas=3 --property=totalReplicas=3' ;;
    stale-replica) echo 'durability --topology=controller --hardened --rate=25 --clients=1 --faults=stale-replica' ;;
    dledger) echo 'durability --topology=dledger --rate=25 --faults=cut-off-ahead,stale-candidate --rounds=2' ;;
    features-controller) echo "$features --topology=controller --property=allAckInSyncStateSet=true --faults=kill-and-back,same-master,refused-writes --rounds=3" ;;
    features-dledger) echo "$features --topology=dledger --faults=raft-kill --rounds=1" ;;
    # Crash images, conformance cases and limits are not simulated.
    *) echo "$features --topology=single --faults=clean-restart,kill-work-due,blackout --rounds=3" ;;
  esac | sed 's/$/ --flush=sync --nameservers=1 --runtime=simulation --seed=1/'
}

gate_trials() { # count; trials like those of the first policy, of which each fifth has all features
  local seed cluster fault faults=(kill partition power-loss pause power-loss:all cut-off restart)
  local clusters=('controller --hardened' dledger single 'sync-master --hardened' 'controller --hardened' dledger)
  for ((seed = 1; seed <= $1; seed++)); do
    cluster="${clusters[seed % ${#clusters[@]}]}"
    fault="${faults[seed % ${#faults[@]}]}"
    [ "$cluster $fault" != 'single cut-off' ] || fault='kill'
    if ((seed % 5)); then printf 'durability --rate=40'; else printf 'application --rate=10 --clients=1'; fi
    echo " --topology=$cluster --faults=$fault --rounds=1 --flush=sync --nameservers=1 --runtime=simulation --seed=$seed"
  done
}

case "${1:-}" in
  pairs)
    builds=("${@:3}")
    [ $# -gt 2 ] || builds=(timing 5.5.0 5.4.0)
    if [ ! -d "$DIR/timing" ]; then
      "$root/ordeal" dev detect "$root/benchmarks/forks/timing.yaml" --build "$DIR/timing" >&2
      echo timing >"$DIR/timing/conf/forks"
    fi
    touch "$DIR/pairs"
    gate_trials "${2:-100}" | while read -r trial; do
      for build in 5.5.1 "${builds[@]/#timing/dist:$DIR/timing}"; do echo "$trial --system=$build"; done
    done | { grep -vxFf <(cut -d' ' -f7- "$DIR/pairs") || true; } | series "$THREADS" | tee -a "$DIR/pairs" >&2
    # Symptoms are the verdict, the anomalies, and whether a message was lost.
    awk '{ build = $NF; seed = $(NF - 1); symptoms = $1 $6 ($3 > 0) }
      build == "--system=5.5.1" { history[seed] = $4; known[seed] = symptoms; next }
      seed in known { pairs[build]++; equal[build] += symptoms == known[seed]; same[build] += $4 == history[seed] }
      END { for (build in pairs)
        printf "%s: %d pairs, %d with equal symptoms, %d with equal histories\n", build, pairs[build], equal[build], same[build] }' "$DIR/pairs"
    ;;
  speed)
    trial='application --system=5.5.1 --topology=controller --nameservers=1 --faults=kill,pause,restart --rounds=6'
    real="$(seeds 1 "$trial" | faults_a_minute 1)"
    simulated="$(seeds "${2:-14}" "$trial --runtime=simulation" | faults_a_minute "$THREADS")"
    echo "$real $simulated" |
      awk '{ printf "faults a minute: %.2f real, %.1f simulated, %.1f warm; ratios %.1f and %.1f\n", $1, $3, $4, $3 / $1, $4 / $1 }'
    ;;
  repeat)
    clusters=(5.5.1:{single,async-master,sync-master,controller,dledger} reference:{single,dledger} 4.9.7:dledger)
    for ((seed = 1; seed <= ${2:-100}; seed++)); do
      cluster="${clusters[seed % ${#clusters[@]}]}"
      echo "durability --system=${cluster%:*} --topology=${cluster#*:} --time=10s --rate=30 --runtime=simulation --seed=$seed"
    done >"$DIR/trials"
    series "$THREADS" <"$DIR/trials" | tee "$DIR/forward"
    tac "$DIR/trials" | series "$THREADS" | tac >"$DIR/backward"
    diff "$DIR/forward" "$DIR/backward"
    echo "All $(wc -l <"$DIR/trials") histories are equal."
    ;;
  power)
    for flush in sync async; do
      seeds "${2:-100}" "durability --system=5.5.1 --topology=single --flush=$flush --faults=power-loss --time=10s --runtime=simulation"
    done | series "$THREADS"
    ;;
  findings)
    awk '/^- id: / { id = $3 } /^ +run:/ { print id }' "$root"/harness/*/src/main/resources/org/ordeal/findings/findings.yaml |
      while read -r id; do seeds "${2:-1}" "--spec=defect:$id --runtime=simulation"; done | series "$THREADS"
    ;;
  repairs)
    "$root/ordeal" dev detect "$root/benchmarks/forks/repairs.yaml" --build "$DIR/repaired" >&2
    while read -r trial; do seeds "${2:-1}" "--spec=defect:$trial --runtime=simulation"; done <<EOF | series "$THREADS"
$(printf "%s --system=dist:$DIR/repaired\n" separated-master dledger-unsynced failed-sync short-queues other-queues)
failed-sync --property=enableRunningFlagsInFlush=true --property=writeWithoutMmap=true
dropped-timers --property=timerEnableRetryUntilSuccess=true
timer-loop --property=timerWheelSnapshotFlush=true
short-queues --property=recheckReputOffsetFromCq=true
deleted-group --property=autoCreateSubscriptionGroup=false
EOF
    ;;
  forks)
    for file in "$root"/benchmarks/forks/*.yaml; do
      grep -q caughtBy: "$file" || continue
      "$root/ordeal" dev detect "$file" --build "$DIR/set" >&2
      while read -r name rule; do
        rm -rf "${DIR:?}/$name" && mkdir -p "$DIR/$name/conf"
        cp -al "$DIR/set/lib" "$DIR/$name/"
        echo "$name" >"$DIR/$name/conf/forks"
        echo "$(trial_like "$rule") --system=dist:$DIR/$name"
      done < <(awk '$2 == "name:" { name = $3 } $1 == "caughtBy:" { print name, $2 }' "$file")
    done >"$DIR/trials"
    { sed 's/--system=.*/--system=5.5.1/' "$DIR/trials" | sort -u && cat "$DIR/trials"; } | series "$THREADS"
    ;;
  reference)
    seeds "${2:-1000}" 'durability --system=reference --flush=sync --faults=mixed --time=20s --rate=20 --clients=1 --nameservers=1 --runtime=simulation' |
      series "$THREADS"
    ;;
  given) series "$THREADS" ;;
  *) echo "simulation.sh: name one of speed, pairs, repeat, power, findings, repairs, forks, reference and given." >&2 && exit 64 ;;
esac
