summary: Nothing happens.
run:
  load: {workload: log, timeMillis: 12000}
