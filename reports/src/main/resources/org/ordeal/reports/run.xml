<?xml version="1.0" encoding="UTF-8"?>
{# Pebble drops the line end after a value, so an empty line ends the line. #}
{# One test case for each check, and one for the run, which also stands for what no check says.
   What was unknown is an error, so that no build server takes it for a pass. #}
{% set all = [results] | merge(checks) %}
<testsuites>
<testsuite name="{{ suite }}" tests="{{ all | length }}" failures="{{ all | where("verdict=FAIL") | length }}"
    errors="{{ all | where("verdict=UNKNOWN") | length }}" skipped="0" time="{{ seconds | fixed }}"
    timestamp="{{ info.origin.startedAt.replaceFirst('[.].*|Z$', '') }}">
  <properties>
    <property name="command" value="{{ info.origin.command | join(" ") }}"/>
    <property name="seed" value="{{ info.run.seed }}"/>
    <property name="system" value="{{ info.system }}"/>
    <property name="systemDigest" value="{{ info.run.systemDigest }}"/>
    <property name="topology" value="{{ info.topology }}"/>
    <property name="flush" value="{{ info.flush }}"/>
    <property name="settings" value="{{ info.settings | join(", ") }}"/>
{% for one in results.guarantees | where("tested=false") %}
    <property name="untested.{{ one.kind.label }}" value="{{ one.reason }}"/>
{% endfor %}
    <property name="runtime" value="{{ info.run.runtime }}"/>
    <property name="guarantee" value="{{ info.run.guarantee }}"/>
    <property name="ordealVersion" value="{{ info.origin.ordealVersion }}"/>
  </properties>
{% for one in all %}
  <testcase classname="{{ suite }}" name="{{ loop.first ? "verdict" : one.check }}" time="{{ (loop.first ? 0.0 : one.seconds) | fixed }}">
  {% if one.verdict != "PASS" %}
    {% set element = one.verdict == "FAIL" ? "failure" : "error" %}
    <{{ element }} message="{{ one.reason }}" type="{{ one.verdict == "FAIL" ? "violated-guarantee" : "unknown" }}">{{ one.reason }}

{% if loop.first %}
{% set counts = results.messages %}
attempted {{ counts.attempted }}, acknowledged {{ counts.acknowledged }}, served by some replicas only {{ counts.partlyServed }}, unreadable {{ counts.unreadable }}, lost {{ counts.lost }}, undecided {{ counts.undecided }}, duplicated {{ counts.duplicated }}, unexpected {{ counts.unexpected }}, divergent {{ counts.divergent }}

{% if results.unrecovered is not empty %}
never came back: {{ results.unrecovered }}

{% endif %}
{% for fault in results.faults %}
{{ fault.tookEffect ? "took" : "left no evidence" }}: {{ fault.fault }}:{{ fault.target }} on {{ fault.nodes }}

{% endfor %}
{% else %}
{% for count in one.counts | sorted %}
{{ count.key }}: {{ count.value }}

{% endfor %}
{% for anomaly in one.anomalies | limit(20) %}
{{ anomaly.kind.id }}{{ anomaly.key is null ? "" : " at " ~ anomaly.key }}: {{ anomaly.summary }}

{% endfor %}
{% if (one.anomalies | length) > 20 %}
and {{ (one.anomalies | length) - 20 }} more
{% endif %}
{% endif %}
</{{ element }}>
  {% endif %}
  </testcase>
{% endfor %}
</testsuite>
</testsuites>
