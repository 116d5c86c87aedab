"""sbom.py HOME BOM...: prints one CycloneDX SBOM for an unpacked release, from those of its programs.

Adds the Java runtime. Fails if the release has a library that no SBOM lists, or lacks one that is listed.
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
listed = {
    digest["content"]: component["purl"]
    for component in components.values()
    if component["group"] != "org.ordeal"
    for digest in component["hashes"]
    if digest["alg"] == "SHA-256"
}
differing = sorted((shipped | listed)[digest] for digest in shipped.keys() ^ listed.keys())
if differing:
    sys.exit("The archive and its SBOM differ in: %s. Run 'mvn clean' first." % ", ".join(differing))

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
        needs.setdefault(dependency["ref"], set()).update(dependency.get("dependsOn", []))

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
