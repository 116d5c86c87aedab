package org.ordeal.checks.linearizability.search;

/** Encoded operation of a model: a code and two numbers. A model fills it in. */
public final class Cells {

  public byte f;
  public int a;
  public int b;

  public Cells(byte f, int a, int b) {
    this.f = f;
    this.a = a;
    this.b = b;
  }
}
