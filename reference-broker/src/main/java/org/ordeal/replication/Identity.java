package org.ordeal.replication;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.Checksums;
import org.ordeal.store.Disk;
import org.ordeal.store.LogFiles;

/**
 * This member's persistent incarnation id, and the first id seen of each peer; forced to the disk
 * before anybody is told.
 *
 * <p>A store that is empty cannot tell a first start from a lost disk. So each store generates an
 * incarnation when it is made, and each member remembers the first incarnation that it met of every
 * other. Whoever comes later under the same id with another incarnation has lost its store, and its
 * vote with it: see {@link Admission}.
 *
 * <pre>
 *   storePathRootDir/identity            | ordeal-identity 1
 *                                        | incarnation TAB 32 hexadecimal digits
 *                                        | standing TAB FRESH, JOINING or MEMBER
 *                                        | met TAB member TAB its incarnation        (any number)
 *                                        | crc32c TAB of the lines above, hexadecimal
 *   storePathCommitLog/incarnation       a copy, written second: it replaces a damaged file, and ties the directories together
 * </pre>
 *
 * <p>Thread-safe.
 */
final class Identity {
  static final String FILE = "identity";
  static final String MARK = "incarnation";
  private static final String HEAD = "ordeal-identity 1";
  private static final Pattern MET = Pattern.compile("met\t([^\t\n]+)\t([^\t\n]+)\n");
  private static final Pattern FORMAT =
      Pattern.compile(HEAD + "\nincarnation\t(.+)\nstanding\t(.+)\n((?:" + MET + ")*+)");

  /** Rights of this store. */
  enum Standing {
    /** Nothing yet: no vote, no acknowledgement. */
    FRESH,
    /** The leader has taken it in and is bringing it up to date; others have been told. */
    JOINING,
    /** A member from the first start on, or one that the group has added. */
    MEMBER
  }

  private final Disk disk;
  private final ReplicaConfig config;
  private final Map<String, String> met = new TreeMap<>();
  private volatile String incarnation;
  private Standing standing;

  private Identity(Disk disk, ReplicaConfig config, String incarnation, Standing standing) {
    this.disk = disk;
    this.config = config;
    this.incarnation = incarnation;
    this.standing = standing;
  }

  /**
   * Reads the identity, or generates one. Call before anything else of the store is opened.
   *
   * @throws IOException with a message, where both copies are lost or belong to different stores
   */
  static Identity open(Disk disk, ReplicaConfig config) throws IOException {
    disk.createDirectories(config.directory());
    disk.createDirectories(config.commitLogDirectory());
    var own = read(disk, config, config.directory().resolve(FILE));
    var copy = read(disk, config, config.commitLogDirectory().resolve(MARK));
    var identity = own == null ? copy : own;
    var mixed =
        own != null
            && copy != null
            && own.standing != Standing.FRESH
            && !own.incarnation.equals(copy.incarnation);
    if (mixed || (identity == null && LogFiles.exists(disk, config.commitLogDirectory()))) {
      throw new IOException(
          "Member %s cannot prove that its log belongs to this group: the files %s and %s are both lost, or come from different stores. Empty %s and %s and start again: the group then takes it in anew."
              .formatted(
                  config.self(), FILE, MARK, config.directory(), config.commitLogDirectory()));
    }
    if (identity == null) {
      identity = new Identity(disk, config, newIncarnation(), Standing.FRESH);
    }
    if (own == null || copy == null || !Arrays.equals(own.encode(), copy.encode())) {
      identity.save();
    }
    return identity;
  }

  /** Returns the identity in a file; null where it is missing or damaged. */
  private static @Nullable Identity read(Disk disk, ReplicaConfig config, Path file)
      throws IOException {
    var content = disk.readAll(file);
    var text = content == null ? "" : new String(content, StandardCharsets.UTF_8);
    var fields = FORMAT.matcher(text);
    if (!fields.lookingAt() || !text.substring(fields.end()).equals(checksum(fields.group()))) {
      return null;
    }
    var identity = new Identity(disk, config, fields.group(1), Standing.valueOf(fields.group(2)));
    MET.matcher(fields.group(3))
        .results()
        .forEach(met -> identity.met.put(met.group(1), met.group(2)));
    return identity;
  }

  private static String checksum(String lines) {
    var bytes = lines.getBytes(StandardCharsets.UTF_8);
    return "crc32c\t%08x\n".formatted(Checksums.crc32c(bytes, 0, bytes.length));
  }

  private void save() throws IOException {
    disk.replace(config.directory().resolve(FILE), encode());
    disk.replace(config.commitLogDirectory().resolve(MARK), encode());
  }

  private byte[] encode() {
    var lines = new StringBuilder(HEAD).append('\n');
    lines.append("incarnation\t").append(incarnation).append('\n');
    lines.append("standing\t").append(standing).append('\n');
    met.forEach(
        (member, other) ->
            lines.append("met\t").append(member).append('\t').append(other).append('\n'));
    return (lines + checksum(lines.toString())).getBytes(StandardCharsets.UTF_8);
  }

  String incarnation() {
    return incarnation;
  }

  synchronized Standing standing() {
    return standing;
  }

  /**
   * Meets another member: remembers its incarnation if none is known of it and this member has not
   * started to take part. Later ones are not founders, whatever they say.
   *
   * @return the incarnation that is known, perhaps another one; empty for none
   */
  synchronized String meet(String member, String other) throws IOException {
    var known = met.get(member);
    if (known != null) {
      return known;
    }
    if (standing != Standing.FRESH || !valid(member) || !valid(other)) {
      return "";
    }
    met.put(member, other);
    try {
      save();
    } catch (IOException e) {
      met.remove(member);
      throw e;
    }
    return other;
  }

  private static boolean valid(String word) {
    return !word.isEmpty() && word.length() <= 255 && word.chars().noneMatch(c -> c < ' ');
  }

  /**
   * Generates another incarnation for a store that has forgotten a promise, durably. What was met
   * stays: if all members did this at once, none could take the others for founders, and their old
   * logs would not be passed over in silence.
   */
  synchronized void renew() throws IOException {
    incarnation = newIncarnation();
    standing = Standing.FRESH;
    save();
  }

  private static String newIncarnation() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  /** Moves on, durably. */
  synchronized void become(Standing next) throws IOException {

    var before = standing;
    standing = next;
    try {
      save();
    } catch (IOException e) {
      standing = before;
      throw e;
    }
  }
}
