package org.ordeal.checks.linearizability.search;

/** Encoded operation of a model: a code and two numbers. Mutable, used within a loop. */
public final class Cells {

  public byte f;
  public int a;
  public int b;

  public void set(byte newF, int newA, int newB) {
    f = newF;
    a = newA;
    b = newB;
  }
}
