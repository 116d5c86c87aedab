package org.ordeal.cli.console;

import picocli.CommandLine.IVersionProvider;

/** Output of {@code ordeal --version}. */
public final class Version implements IVersionProvider {

  /** Returns the version of Ordeal, from the jar's manifest, or {@code development}. */
  public static String ordeal() {
    String version = Version.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  @Override
  public String[] getVersion() {
    return new String[] {"ordeal " + ordeal(), "JVM " + Runtime.version()};
  }
}
