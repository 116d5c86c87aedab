package org.ordeal.explore.walk;

import java.io.IOException;
import java.util.List;
import org.ordeal.explore.check.Ledger.SendReceipt;

/**
 * The store under a walk. For use by one thread. A method throws {@link IOException} if the store
 * refuses or fails, and {@link UnsupportedOperationException} if its build cannot be driven so.
 */
public interface WalkedStore {

  /** A message as a queue serves it. */
  record ServedMessage(long offset, String body) {}

  /** Starts on the files that are there, which are none at first. */
  void start() throws IOException, InterruptedException;

  void stop() throws IOException, InterruptedException;

  /** Stops without any further write, and without the marks of a clean stop. */
  void kill() throws IOException, InterruptedException;

  SendReceipt send(int queue, String key, String body) throws IOException, InterruptedException;

  /** Returns all that a consumer gets from an offset on. */
  List<ServedMessage> read(int queue, long offset) throws IOException, InterruptedException;

  /** Returns the bodies of the messages that the index has for a key. */
  List<String> find(String key) throws IOException, InterruptedException;

  /** Deletes old files of the log but never the last, and returns the log's new first position. */
  long expire(int files) throws IOException, InterruptedException;

  /** Drops the message at a position of the log, and all later messages. */
  void truncate(long position) throws IOException, InterruptedException;
}
