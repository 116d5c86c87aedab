<?xml version="1.0" encoding="UTF-8"?>
{% set failures = summary.rows | where("status=FAIL") | length %}
{% set errors = summary.rows | where("status=UNKNOWN") | length %}
{# Build servers show skipped tests as green, so a summary that does not pass needs an error. #}
{% set extra = (summary.verdict != "PASS" and failures + errors == 0) ? 1 : 0 %}
<testsuite name="ordeal" tests="{{ (summary.rows | length) + extra }}" failures="{{ failures }}" errors="{{ errors + extra }}" skipped="{{ summary.rows | where("status=NOT_RUN") | length }}">
{% if extra == 1 %}
  <testcase classname="ordeal.summary" name="verdict"><error message="{{ summary.headline }}"/></testcase>
{% endif %}
{% for row in summary.worstFirst %}
  <testcase classname="ordeal.summary" name="{{ row.name }}{% if row.scope is not empty %} ({{ row.scope }}){% endif %}">
{% if row.status == "FAIL" %}
    <failure message="{{ row.text }}"/>
{% elseif row.status == "UNKNOWN" %}
    <error message="{{ row.text }}"/>
{% elseif row.status == "NOT_RUN" %}
    <skipped message="{{ row.text }}"/>
{% endif %}
    <system-out>{{ row.text }}{% for line in row.advice | merge(row.details) %}&#10;{{ line }}{% endfor %}{% for run in row.evidence %}&#10;{{ links.to(run) }}{% endfor %}</system-out>
  </testcase>
{% endfor %}
  <system-out>{{ summary.subject }}&#10;{{ summary.headline }}{% for note in summary.howTested %}&#10;{{ note }}{% endfor %}{% for section in summary.sections %}&#10;{{ section.title }}:{% for line in section.plain %}&#10;  {{ line }}{% endfor %}{% endfor %}</system-out>
</testsuite>
