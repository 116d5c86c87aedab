#!/usr/bin/env python3
"""Measures what SEND_OK means in each configuration, and writes the tables of docs/choosing.md.

The histograms behind the table of exposures go to benchmarks/exposure.tsv.

Needs FUSE, a quiet machine, about an hour, and `pip install hdrhistogram`. The same command
continues after an interruption; use a new --store for another commit.
"""

import argparse
import bisect
import fnmatch
import itertools
import json
import re
import subprocess
import zlib
from pathlib import Path

from hdrh.histogram import HdrHistogram

ROOT = Path(__file__).resolve().parent.parent
OLD, NEW = "4.9.7", "5.5.1"
# The page explains the letters. The first configuration is the baseline of the costs.
CONFIGURATIONS = {
    "A": "--topology async-master --flush async",
    "B": "--topology sync-master --flush async --groups 2",
    "C": "--topology sync-master --flush async --hardened",
    "D": "--topology sync-master --flush sync --hardened",
    "E": "--topology controller --flush sync --hardened",
    "F": "--topology dledger --flush sync",
}
ROWS = [(name, release) for name in CONFIGURATIONS for release in (OLD, NEW) if (name, release) != ("E", OLD)]
# Only fault disks date the messages, and this fault asks for them without changing much.
EXPOSURE = "durability --clients 1 --spec benchmarks/small-messages.json --faults slow-fsync:all@latency_ms=1"
RATES = {"low": 5, "high": 200}
RUNS = {
    "acks": "acknowledgements",
    "low": f"{EXPOSURE} --rate {RATES['low']} --time 20s",
    "high": f"{EXPOSURE} --rate {RATES['high']} --time 10s",
    "speed": "durability --clients 1 --faults none --warm-up 5m --time 5s",
}
# One broker with ASYNC_FLUSH: the kernel's write-back age in seconds, and the broker's properties.
# These runs are simulated. Under a real fault disk, the kernel of this machine would keep the
# pages of a memory map for its own age first.
TUNINGS = [
    (30, []),
    (2, []),
    (30, ["flushIntervalCommitLog=50"]),
    (30, ["flushCommitLogThoroughInterval=1000"]),
    (30, ["flushCommitLogLeastPages=0"]),
    (30, ["flushCommitLogLeastPages=0", "flushIntervalCommitLog=50"]),
]
TUNING_MILLIS = {"low": 45_000, "high": 8_000}
# Simulated outages of the master, and the time for which it stays down.
OUTAGE_ROWS, OUTAGE_SEEDS = ["E", "F"], [1, 2]
OUTAGE_FAULTS = ["power-loss:leader@setup=durable", "kill:leader"]
OUTAGE_MILLIS = 45_000
REQUESTS = ["send", "transaction-commit", "send-back", "offset-commit", "create-topic"]
BUCKET_NANOS = [0, 10e6, 100e6, 1e9, 5e9]
HISTOGRAM_COLUMNS = ["name", "release", "sends a second", "0", "up to 10 ms", "up to 100 ms", "up to 1 s", "up to 5 s",
                     "longer", "never", "longest, one disk", "longest, majority"]
WORDS = {
    "own-disk": ("own disk", "本机磁盘"),
    "replica-memory": ("replica's memory", "副本内存"),
    "replica-disk": ("replica's disk", "副本磁盘"),
    "nothing": ("nothing", "不等待"),
    "unmeasured": ("not measured", "未测量"),
    "defaults": ("defaults", "默认值"),
    "unsteady": ("no steady state", "未达到稳态"),
}


def read(store, kind, name, release, file="results.json"):
    """Returns a document of a finished run; None if the run was not made."""
    place = store / f"{kind}-{name}-{release}"
    return json.loads((place / "latest" / file).read_text()) if (place / "finished").exists() else None


def measure(launcher, store, only):
    for kind, run in RUNS.items():
        for name, release in ROWS:
            place = store / f"{kind}-{name}-{release}"
            if (place / "finished").exists() or not fnmatch.fnmatch(place.name, only):
                continue
            if kind != "acks" and release != NEW:
                continue
            if kind == "speed" and name == "B":
                continue  # On one machine, a second group only takes processors from the first.
            options = CONFIGURATIONS[name]
            if release == OLD:
                options = options.replace("--hardened", "")  # Its SYNC_MASTER always waits.
            execute(launcher, place, f"{run} {options} --system {release}")
    for number, (age, properties) in enumerate(TUNINGS):
        for kind, rate in RATES.items():
            place = store / f"tuning-{number}-{kind}"
            if not (place / "finished").exists() and fnmatch.fnmatch(place.name, only):
                options = "".join(f" --property {one}" for one in properties)
                execute(launcher, place, f"durability --runtime simulation --system {NEW} --topology single "
                        f"--flush async --clients 1 --rate {rate}{options}", "--spec", tuning_spec(store, age, kind))
    for name, seed in itertools.product(OUTAGE_ROWS, OUTAGE_SEEDS):
        place = store / f"outage-{name}-{seed}"
        if not (place / "finished").exists() and fnmatch.fnmatch(place.name, only):
            execute(launcher, place, f"durability --runtime simulation --system {NEW} {CONFIGURATIONS[name]} "
                    "--clients 1 --rate 10", "--spec", outage_spec(store), seed=seed)


def outage_spec(store):
    """Writes a run with one round for each fault."""
    rounds = [[{"fault": fault, "durationMillis": OUTAGE_MILLIS}] for fault in OUTAGE_FAULTS]
    store.mkdir(parents=True, exist_ok=True)
    file = store.resolve() / "outages.json"
    file.write_text(json.dumps({"rounds": rounds}))
    return file


def tuning_spec(store, age, kind):
    """Writes a run that ends with a power loss: only this fault sets the write-back age of the disks."""
    attributes = {"data_age_ms": age * 1000, "last_sync_ms": 0, "setup": "durable"}
    fault = {"atMillis": TUNING_MILLIS[kind], "durationMillis": 1000, "fault": "power-loss", "target": "all",
             "nodes": [], "attributes": attributes}
    schedule = {"seed": 1, "durationMillis": TUNING_MILLIS[kind] + 2000, "faults": [fault]}
    spec = json.loads((ROOT / "benchmarks/small-messages.json").read_text()) | {"faults": {"schedule": schedule}}
    store.mkdir(parents=True, exist_ok=True)
    file = store.resolve() / f"age-{age}-{kind}.json"
    file.write_text(json.dumps(spec))
    return file


def execute(launcher, place, run, *more, seed=1):
    words = [*f"run {run} --nameservers 1 --seed {seed}".split(), *more]
    print("ordeal", *words, flush=True)
    code = subprocess.call([launcher, *words, "--store", place.resolve()], cwd=ROOT)
    if code not in (0, 1, 2):
        raise SystemExit(f"The run in {place} ended without a verdict, with the exit code {code}.")
    (place / "finished").touch()


def acknowledgements(store, words):
    def waits(table, request):
        cells = [cell for cell in table if cell["request"] == request]
        if not any(cell["waits"] in ("yes", "no") for cell in cells):
            return words["unmeasured"]
        awaited = [words[cell["awaited"]] + ("" if cell["waits"] == "yes" else "?")
                   for cell in cells if cell["waits"] != "no"]
        return ", ".join(awaited) or words["nothing"]

    for row in ROWS:
        table = (read(store, "acks", *row) or {}).get("acknowledgements", [])
        yield [*row, *(waits(table, request) for request in REQUESTS)]


def histograms(store, words):
    for row in ((name, NEW) for name in CONFIGURATIONS):
        for kind, rate in RATES.items():
            results = read(store, kind, *row)
            if not results or not results["exposure"]["times"]:
                yield [*row, rate, *[""] * (len(BUCKET_NANOS) + 2), *[words["unmeasured"]] * 2]
                continue
            first, quorum = (results["exposure"]["times"][index] for index in (0, -1))
            counts = [0] * (len(BUCKET_NANOS) + 1)
            for step in HdrHistogram.decode(first["encoded"]).get_recorded_iterator():
                bucket = bisect.bisect_left(BUCKET_NANOS, step.value_iterated_to)
                counts[bucket] += step.count_added_in_this_iter_step
            longest = [f"{HdrHistogram.decode(times['encoded']).get_max_value() / 1e9:.3f} s"
                       for times in (first, quorum)]
            yield [*row, rate, *(f"{count:,}" if count else "" for count in [*counts, first["never"]]), *longest]


def exposure(store, words):
    rows = list(histograms(store, words))
    longest = HISTOGRAM_COLUMNS.index("longest, one disk")
    for name in CONFIGURATIONS:
        yield [name, *(row[longest] for row in rows if row[0] == name)]


def tuning(store, words):
    def times(number, kind):
        results = read(store, "tuning", number, kind)
        if not results or not results["exposure"]["times"]:
            return [words["unmeasured"]] * 2
        nanos = HdrHistogram.decode(results["exposure"]["times"][0]["encoded"])
        return [f"{nanos.get_value_at_percentile(percentile) / 1e9:.2f} s" for percentile in (50, 100)]

    for number, (age, properties) in enumerate(TUNINGS):
        named = ", ".join(f"`{one}`" for one in properties) or words["defaults"]
        yield [f"{age} s", named, *(cell for kind in RATES for cell in times(number, kind))]


def outages(store, words):
    def seconds(results, number):
        """Returns the longest time without an acknowledgement that began under a fault, or just before it."""
        fault = results["faults"][number]
        windows = next(key["windows"] for key in results["unavailability"] if key["key"] == "*")
        return max((window["toNanos"] - window["fromNanos"] for window in windows
                    if window["toNanos"] > fault["startNanos"] and window["fromNanos"] < fault["endNanos"]),
                   default=0) / 1e9

    for name in OUTAGE_ROWS:
        runs = [results for seed in OUTAGE_SEEDS if (results := read(store, "outage", name, seed))]
        yield [name, *(", ".join(f"{seconds(results, number):.0f} s" for results in runs) or words["unmeasured"]
                       for number in range(len(OUTAGE_FAULTS)))]


def costs(store, words):
    runs = {name: read(store, "speed", name, NEW, "run.json") for name in CONFIGURATIONS if name != "B"}
    rates = {name: run["setup"].get("carriedPerSecond") for name, run in runs.items() if run}
    for name in runs:
        if rates.get(name) and rates.get("A"):
            yield [name, f"{rates[name] / rates['A']:.2f}"]
        else:
            yield [name, words["unsteady" if name in rates else "unmeasured"]]


def write(store):
    """Replaces the rows of the table that follows each comment such as <!-- costs -->."""
    if any(store.glob("low-*/finished")):
        rows = [HISTOGRAM_COLUMNS, *histograms(store, {key: both[0] for key, both in WORDS.items()})]
        (ROOT / "benchmarks/exposure.tsv").write_text("".join("\t".join(map(str, row)) + "\n" for row in rows))
    pages = [ROOT / "docs/choosing.md", ROOT / "docs/choosing.zh.md"]
    for language, page in enumerate(pages):
        words = {key: both[language] for key, both in WORDS.items()}
        text = page.read_text("utf-8")
        for table, kind in ((acknowledgements, "acks"), (exposure, "low"), (tuning, "tuning"), (outages, "outage"),
                            (costs, "speed")):
            if not any(store.glob(f"{kind}-*/finished")):
                continue  # The page keeps the table of an earlier measurement.
            rows = "".join(f"| {' | '.join(map(str, row))} |\n" for row in table(store, words))
            text = re.sub(rf"(<!-- {table.__name__} -->\n\n.*\n.*\n)(\|.*\n)*", lambda head: head[1] + rows, text)
        page.write_text(re.sub(r"CRC-32 \w+", f"CRC-32 {zlib.crc32(pages[0].read_bytes()):08x}", text), "utf-8")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--store", type=Path, default=Path("store/choosing"))
    parser.add_argument("--only", default="*", help="the runs to make, such as 'acks-*' or '*-D-5.5.1'")
    parser.add_argument("--launcher", type=lambda path: Path(path).resolve(), default=ROOT / "ordeal")
    arguments = parser.parse_args()
    measure(arguments.launcher, arguments.store, arguments.only)
    write(arguments.store)
