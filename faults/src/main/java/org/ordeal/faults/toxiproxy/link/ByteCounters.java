package org.ordeal.faults.toxiproxy.link;

import java.util.concurrent.atomic.LongAdder;

/** Counts the bytes of one direction of one proxy, over all its connections. Thread-safe. */
public record ByteCounters(LongAdder received, LongAdder sent) {}
