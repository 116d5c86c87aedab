<?xml version="1.0" encoding="UTF-8"?>
<testsuite name="ordeal" tests="1" failures="0" errors="1" skipped="0">
  <testcase classname="ordeal.summary" name="verdict"><error message="Not finished: /tmp/junit-15583401639951864700/runs/x/run.json:1 is corrupt: The document lacks a required field."/></testcase>
  <system-out>Ordeal&#10;Not finished: /tmp/junit-15583401639951864700/runs/x/run.json:1 is corrupt: The document lacks a required field.</system-out>
</testsuite>
