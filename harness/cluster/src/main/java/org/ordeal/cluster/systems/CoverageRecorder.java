package org.ordeal.cluster.systems;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataWriter;

/**
 * Saves JaCoCo's probes inside a server, in one file {@code jacoco-N.exec} for each start.
 * Thread-safe.
 *
 * <p>JaCoCo's agent saves them only at a clean exit, or over a port. This class appends new hits
 * every 10 ms, so a killed server loses only its last moment. It runs on the server's class path,
 * uses no other class of Ordeal, and has no nested classes. It must use only the API and the byte
 * code of Java 8, the oldest JDK of a broker: so it joins no strings with {@code +}.
 */
public final class CoverageRecorder {
  /** System property for the directory of the files. Default: the home of the node. */
  public static final String DIRECTORY = "ordeal.coverage";

  private static final long INTERVAL_MILLIS = 10;
  private static final Map<Long, ExecutionData> CLASSES = new ConcurrentHashMap<>();

  static {
    Thread saver = new Thread(CoverageRecorder::save, "ordeal-coverage");
    saver.setDaemon(true);
    saver.start();
  }

  private CoverageRecorder() {}

  /** Returns the array in which an instrumented class marks the code that it has executed. */
  public static boolean[] probes(long id, String name, int count) {
    return CLASSES.computeIfAbsent(id, _ -> new ExecutionData(id, name, count)).getProbes();
  }

  private static void save() {
    String directory = System.getProperty(DIRECTORY, System.getProperty("user.home"));
    File file = new File(directory, String.format("jacoco-%s.exec", System.nanoTime()));
    Map<ExecutionData, boolean[]> saved = new HashMap<>();
    try (var out = new BufferedOutputStream(new FileOutputStream(file))) {
      ExecutionDataWriter writer = new ExecutionDataWriter(out);
      while (true) {
        for (ExecutionData type : CLASSES.values()) {
          if (!Arrays.equals(type.getProbes(), saved.get(type))) {
            saved.put(type, type.getProbes().clone());
            writer.visitClassExecution(type);
          }
        }
        writer.flush();
        Thread.sleep(INTERVAL_MILLIS);
      }
    } catch (IOException | InterruptedException e) {
      System.err.printf("Ordeal records no more coverage: %s%n", e);
    }
  }
}
