package org.ordeal.suite.trial;

/** A system, and the digest of its files. */
public record BuildName(String system, String digest) {}
