package org.ordeal.campaigns.matrix;

public record MatrixRun(MatrixCell cell, long seed) {}
