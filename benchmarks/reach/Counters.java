import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import org.jacoco.agent.rt.RT;

/**
 * An agent that sends JaCoCo's counters to a port all the time, since nodes are killed. JaCoCo's own
 * connection ends when a shutdown begins, and would leave out the code of a clean stop.
 */
public final class Counters {

  private static volatile long intervalMillis = 250;

  public static void premain(String port) throws IOException {
    var out = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port)).getOutputStream();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> intervalMillis = 5));
    Thread.ofPlatform().daemon().start(() -> {
      try {
        while (true) {
          out.write(RT.getAgent().getExecutionData(false));
          for (long slept = 0; slept < intervalMillis; slept += 10) {
            Thread.sleep(10);
          }
        }
      } catch (IOException | InterruptedException ended) {
        // Nobody counts any more.
      }
    });
  }
}
