package org.ordeal.faults.toxiproxy;

/** The two machines that a proxy stands between. */
public enum ProxySide {
  /** The machine that dials the proxy. */
  CLIENT,
  /** The machine that the proxy dials. */
  UPSTREAM
}
