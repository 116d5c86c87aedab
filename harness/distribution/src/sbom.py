"""sbom.py HOME BOM...: prints one CycloneDX SBOM for an unpacked release, from those of its programs.

Adds the Java runtime. Fails if the release has a library that no SBOM lists.
"""

import hashlib
import json
import pathlib
import re
import sys

home = pathlib.Path(sys.argv[1])
boms = [json.loads(pathlib.Path(file).read_text()) for file in sys.argv[2:]]
programs = [bom["metadata"]["component"] for bom in boms]
components = {c["bom-ref"]: c for c in programs + [c for bom in boms for c in bom["components"]]}

shipped = {
    hashlib.sha256(jar.read_bytes()).hexdigest(): jar.name
    for jar in home.glob("**/lib/*.jar")
    if not jar.name.startswith("ordeal-") and "runtime" not in jar.relative_to(home).parts
}


def sha256(component):
    return next(digest["content"] for digest in component["hashes"] if digest["alg"] == "SHA-256")


# The plug-in also lists libraries that another library asks for, and that this build keeps for tests.
components = {ref: c for ref, c in components.items() if c["group"] == "org.ordeal" or sha256(c) in shipped}
unlisted = shipped.keys() - {sha256(c) for c in components.values() if c["group"] != "org.ordeal"}
if unlisted:
    sys.exit("No SBOM lists %s. Run 'mvn clean' first." % ", ".join(sorted(shipped[digest] for digest in unlisted)))

java = re.search(r'JAVA_VERSION="(.*)"', (home / "runtime/release").read_text())[1]
runtime = {
    "type": "platform",
    "bom-ref": "runtime",
    "name": "openjdk",
    "version": java,
    "cpe": f"cpe:2.3:a:oracle:openjdk:{java}:*:*:*:*:*:*:*",
    "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}],
}
needs = {"ordeal": {"runtime", *(program["bom-ref"] for program in programs)}}
for bom in boms:
    for dependency in bom["dependencies"]:
        if dependency["ref"] in components:
            needs.setdefault(dependency["ref"], set()).update(components.keys() & dependency.get("dependsOn", []))

release = {"type": "application", "bom-ref": "ordeal", "name": "ordeal", "version": programs[0]["version"]}
json.dump(
    {
        "bomFormat": "CycloneDX",
        "specVersion": boms[0]["specVersion"],
        "version": 1,
        "metadata": {"component": release},
        "components": [runtime, *components.values()],
        "dependencies": [{"ref": ref, "dependsOn": sorted(others)} for ref, others in needs.items()],
    },
    sys.stdout,
    indent=1,
)
