package org.ordeal.stores.trial;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** Tries one store, with the files of its working directory. It ends when its input does. */
public final class TrialProgram {
  /** The property file with the settings of the store. */
  public static final String SETTINGS = "settings.properties";

  /** The property file of {@link TrialAnswer}s. It is complete if the exit code is 0. */
  public static final String ANSWER = "answer.properties";

  /** The line of the output after which the broker works on the store. */
  public static final String LOADING = "Loading the store.";

  private TrialProgram() {}

  /** Takes no arguments. */
  public static void main(String[] arguments) {
    Thread.ofPlatform().daemon().start(TrialProgram::endWithParent);
    try (InputStream in = Files.newInputStream(Path.of(SETTINGS))) {
      Properties settings = new Properties();
      settings.load(in);
      throw finish(run(new TrialBroker(settings)));
    } catch (InvocationTargetException failure) {
      throw giveUp(String.valueOf(failure.getCause()));
    } catch (IOException
        | InterruptedException
        | ReflectiveOperationException
        | RuntimeException
        | Error failure) {
      throw giveUp(failure.toString());
    }
  }

  private static Properties run(TrialBroker broker)
      throws ReflectiveOperationException, InterruptedException {
    Properties answer = new Properties();
    System.out.println(LOADING);
    try {
      if (!broker.load()) {
        return only(TrialAnswer.REFUSED, "it does not load the store");
      }
      broker.describeInto(answer);
      broker.start();
    } catch (InvocationTargetException failure) {
      boolean ofMachine = failure.getCause() instanceof Error;
      return only(
          ofMachine ? TrialAnswer.UNTRIED : TrialAnswer.REFUSED, "it throws " + failure.getCause());
    }
    Optional<String> unsaved = broker.unsavedTable();
    if (unsaved.isPresent()) {
      return only(TrialAnswer.REFUSED, "it cannot save " + unsaved.get());
    }
    broker.deliverAll();
    new TrialConsumer(broker.store()).readInto(answer);
    return answer;
  }

  private static Properties only(TrialAnswer kind, String reason) {
    Properties answer = new Properties();
    answer.put(kind.key(""), reason);
    return answer;
  }

  /** Ends the process without a result. It never returns; throw its value to say so. */
  static RuntimeException giveUp(String reason) {
    return finish(only(TrialAnswer.UNTRIED, reason));
  }

  private static synchronized RuntimeException finish(Properties answer) {
    int code = 0;
    try (OutputStream out = Files.newOutputStream(Path.of(ANSWER))) {
      answer.store(out, null);
    } catch (IOException unwritten) {
      System.out.println("ERROR " + unwritten);
      code = 1;
    }
    Runtime.getRuntime().halt(code);
    return new IllegalStateException("halted");
  }

  private static void endWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      // The parent has ended too.
    }
    Runtime.getRuntime().halt(1);
  }
}
