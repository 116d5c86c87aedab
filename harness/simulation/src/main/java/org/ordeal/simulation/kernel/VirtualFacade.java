package org.ordeal.simulation.kernel;

/** The facade of a thread that its program has asked for as a virtual thread. */
public final class VirtualFacade extends Thread {

  public VirtualFacade(Runnable body, String name) {
    super(body, name);
  }
}
