#!/usr/bin/env python3
"""Counts the messages that the reference broker loses when the store of one member is restored.

    benchmarks/restored-store.py [--seeds N] [OPTION OF ordeal run...]

Each seed is one simulated run of a DLedger group with SYNC_FLUSH. A second member is away while the restored
member acknowledges messages, and the third fails at about the time of the restore. The script ends with 1 if a run
lost a message or did not pass.
As a control, add --property ordealPeerWaitSeconds=0.
"""
import argparse
import json
import os
import random
import subprocess
import sys
import tempfile
from pathlib import Path

SIMULATION = Path(__file__).resolve().parent / "simulation.sh"
OUTAGES = ["partition", "kill", "power-loss", "pause"]


def fault(at_millis: int, duration_millis: int, name: str, node: str, attributes: dict[str, str]) -> dict:
    return {"atMillis": at_millis, "durationMillis": duration_millis, "fault": name,
            "target": "one", "nodes": [node], "attributes": attributes}


def schedule(seed: int) -> dict:
    dice = random.Random(seed)
    restored, lagging, third = dice.sample(["n0", "n1", "n2"], 3)
    backup, age = dice.randint(1500, 3000), dice.randint(3500, 6000)
    files = {"path": "**"} if dice.random() < 0.8 else {}  # The default is the commit log alone.
    faults = [
        fault(backup, age, "stale-restore", restored, files),
        fault(backup + dice.randint(50, 400), age + dice.randint(-500, 800), dice.choice(OUTAGES), lagging, {}),
        fault(backup + age + dice.randint(-400, 400), dice.randint(2000, 6000), dice.choice(OUTAGES), third, {}),
    ]
    end = max(each["atMillis"] + each["durationMillis"] for each in faults)
    return {"seed": seed, "durationMillis": end + 1500, "faults": faults}


def trial(seed: int, directory: Path, options: list[str]) -> str:
    spec = directory / f"schedule-{seed}.json"
    spec.write_text(json.dumps(schedule(seed)))
    return " ".join(["durability --runtime=simulation --system=reference --flush=sync --require=keeps",
                     f"--nameservers=1 --clients=1 --rate=20 --seed={seed} --spec={spec}", *options]) + "\n"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter,
                                     allow_abbrev=False)
    parser.add_argument("--seeds", type=int, default=200)
    arguments, options = parser.parse_known_args()
    directory = Path(tempfile.mkdtemp(prefix="restored-store-"))
    trials = "".join(trial(seed, directory, options) for seed in range(1, arguments.seeds + 1))
    rows = subprocess.run([SIMULATION, "given"], input=trials, stdout=subprocess.PIPE, text=True, check=True,
                          env={**os.environ, "DIR": str(directory)}).stdout.splitlines()
    failed = [row for row in rows if not row.startswith("0 ")]
    print(*failed, sep="\n")
    bad = len(failed)
    print(f"{bad} of {arguments.seeds} runs lost a message or did not pass. The runs are in {directory}.")
    return int(bad > 0)


if __name__ == "__main__":
    sys.exit(main())
