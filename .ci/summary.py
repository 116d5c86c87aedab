"""summary.py SINCE TIERS: sums up the test reports that were written after SINCE (seconds of the epoch).

Ends with 1 if a test closes the gate, or if fewer than TIERS tiers have run.
"""

import collections
import glob
import os
import sys
import xml.etree.ElementTree as tree

OUTCOMES = {
    "skipped": "SKIPPED",
    "flakyFailure": "FAILED ONCE, and passed when repeated:",
    "flakyError": "FAILED ONCE, and passed when repeated:",
    "failure": "FAILED",
    "error": "FAILED",
}


def tier(report):
    return "unit" if "surefire-reports" in report else "integration"


def closes_gate(outcome, name, why):
    if outcome == "skipped":
        # Knossos is no dependency of the default build, and long tests have nightly jobs of their own.
        allowed = ["KnossosTest", *os.environ.get("ORDEAL_CI_MAY_SKIP", "").split()]
        return name.rpartition(".")[2] not in allowed and "give -Dordeal." not in why
    # Bugs of replication seldom show twice in a row, so a second try that passes changes nothing.
    return True


def reason(element):
    # Surefire has the reason as a message or, with the exception's class before it, as text.
    said = (element.get("message") or element.text or "").removeprefix("org.opentest4j.TestAbortedException:")
    return " ".join(said.split("\n\tat ")[0].split())[:500] or "no reason given"


since, tiers = map(int, sys.argv[1:])
tests = collections.Counter()
seconds = collections.Counter()
lines = []
for report in sorted(glob.glob("**/target/*-reports/TEST-*.xml", recursive=True)):
    if os.path.getmtime(report) < since:
        continue
    suite = tree.parse(report).getroot()
    seconds[f"{suite.get('name')} ({tier(report)})"] += float(suite.get("time", 0))
    for case in suite.iter("testcase"):
        name = case.get("classname")
        tests[tier(report)] += 1
        for outcome, words in OUTCOMES.items():
            for found in case.findall(outcome)[:1]:
                # The tests of a class are skipped for one reason, which is said once.
                test = name if outcome == "skipped" else f"{name}.{case.get('name')}"
                line = f"[ci] {words} {test}: {reason(found)}"
                lines.append((closes_gate(outcome, name, reason(found)), line))

if tests:
    print("[ci] the slowest test classes:")
    for name, taken in seconds.most_common(20):
        print(f"[ci] {taken:6.0f} s  {name}")
    print("[ci] tests: " + ", ".join(f"{name} {count}" for name, count in tests.items()))
for _, line in sorted(set(lines)):
    print(line)
sys.exit(1 if len(tests) < tiers or any(closes for closes, _ in lines) else 0)
