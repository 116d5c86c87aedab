<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="ordeal matrix {{ matrix.system }}">
{% for row in matrix.rows %}
{% for cell in row.cells %}
  <testcase classname="ordeal.matrix.{{ row.topology }}.{{ row.flush }}" name="{{ matrix.faults[loop.index] }}">
    {% if cell.outcome == "BROKEN" %}
    <failure message="{{ cell.note }}"/>
    {% elseif cell.outcome == "SKIPPED" %}
    <skipped message="{{ cell.note }}"/>
    {% elseif cell.outcome.verdict == "UNKNOWN" %}
    <error message="{{ cell.note }}"/>
    {% endif %}
  </testcase>
{% endfor %}
{% endfor %}
</testsuite>
