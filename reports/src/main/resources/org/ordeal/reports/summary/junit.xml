<?xml version="1.0" encoding="UTF-8"?>
{# An answer fails only with the summary: a build may pass with a failure that it has inherited. #}
{% set failed = summary.verdict == "FAIL" ? (summary.answers | where("status=FAIL") | length) : 0 %}
{% set failures = failed + (summary.rows | where("status=FAIL") | length) %}
{% set errors = summary.rows | where("status=UNKNOWN") | length %}
{# Build servers show skipped tests as green, so a summary that does not pass needs an error. #}
{% set extra = (summary.verdict != "PASS" and failures + errors == 0) ? 1 : 0 %}
{# An answer that neither passes nor fails is skipped. A summary that passes needs a success. #}
{% set cases = (summary.rows | length) + (summary.answers | length) %}
{% set skipped = (summary.rows | where("skipped=true") | length) + (summary.answers | length) - failed - (summary.answers | where("status=PASS") | length) %}
{% set success = (summary.verdict == "PASS" and skipped == cases) ? 1 : 0 %}
<testsuite name="ordeal" tests="{{ cases + extra + success }}" failures="{{ failures }}" errors="{{ errors + extra }}" skipped="{{ skipped }}">
  <properties>
{% for section in summary.sections | where("style=SETTINGS") %}{% for line in section.lines %}
    <property name="settings.{{ loop.index + 1 }}" value="{{ line }}"/>
{% endfor %}{% endfor %}
  </properties>
{% for answer in summary.answers %}
  <testcase classname="ordeal.summary" name="{{ answer.question }}">
{% if failed > 0 and answer.status == "FAIL" %}
    <failure message="{{ answer.text }}"/>
{% elseif answer.status != "PASS" %}
    <skipped message="{{ answer.text }}"/>
{% endif %}
    <system-out>{{ answer.text }}</system-out>
  </testcase>
{% endfor %}
{% if extra == 1 %}
  <testcase classname="ordeal.summary" name="verdict"><error message="{{ summary.headline }}"/></testcase>
{% elseif success == 1 %}
  <testcase classname="ordeal.summary" name="verdict"><system-out>{{ summary.headline }}</system-out></testcase>
{% endif %}
{% for row in summary.worstFirst %}
  <testcase classname="ordeal.{{ row.scope is empty ? "summary" : (row.scope | replace({".": "_"})) }}" name="{{ row.name }}">
{% if row.status == "FAIL" %}
    <failure message="{{ row.text }}"/>
{% elseif row.status == "UNKNOWN" %}
    <error message="{{ row.text }}"/>
{% elseif row.skipped %}
    <skipped message="{{ row.status.word }}: {{ row.text }}"/>
{% endif %}
    <system-out>{{ row.text }}{% for line in row.advice | merge(row.details) %}&#10;{{ line }}{% endfor %}{% for run in row.evidence %}&#10;{{ links.to(run) }}{% endfor %}</system-out>
  </testcase>
{% endfor %}
  <system-out>{{ summary.subject }}&#10;{{ summary.headline }}{% for note in summary.howTested %}&#10;{{ note }}{% endfor %}{% for section in summary.sections %}&#10;{{ section.title }}:{% for line in section.plain %}&#10;  {{ line }}{% endfor %}{% endfor %}</system-out>
</testsuite>
