# An ephemeral container that cuts its pod off from some addresses, and heals it by its own timer.
# It ends with 0 only if a peer was reached before the cut, and not at its beginning or its end.
name: {{name}}
image: {{image}}
env:
  - {name: ADDRESSES, value: {{addresses}}}
  - {name: PEER, value: {{peer}}}
  - {name: LASTS, value: {{seconds}}}
command:
  - sh
  - -c
  - |
    reaches() { timeout 4 nc -w 2 $PEER </dev/null >/dev/null 2>&1; }
    fail() { echo "$1" >/dev/termination-log; exit 1; }
    heal() { for address in $added; do ip route del blackhole "$address"; done; }
    trap heal EXIT
    trap 'fail "it was stopped early"' TERM INT
    reaches || fail "$PEER was not reached before the cut"
    for address in $ADDRESSES; do
      ip route add blackhole "$address" || fail "no route could be added for $address"
      added="$added $address"
    done
    ! reaches || fail "$PEER was reached in spite of the cut"
    sleep "$LASTS" &
    wait $!
    ! reaches || fail "$PEER was reached in spite of the cut"
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  runAsUser: 0
  runAsNonRoot: false
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL], add: [NET_ADMIN]}
