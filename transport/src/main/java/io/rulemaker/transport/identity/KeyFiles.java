package io.rulemaker.transport.identity;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.DurableFile;
import io.rulemaker.common.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The files that identify a node: its private key, and the {@link KeyList} in the same directory.
 * Both the node service and commands change the list.
 */
public record KeyFiles(Path key) {
  public static final String KEY = "node.key";
  public static final String LIST = "enrolled-keys";

  public Path list() {
    return key.resolveSibling(LIST);
  }

  /** Returns the file whose lock serializes the changes to the list. */
  public Path lock() {
    return key.resolveSibling("." + LIST + ".lock");
  }

  /** Generates the random ID of a new cluster. */
  public static String newClusterId() {
    return HexFormat.of().toHexDigits(new SecureRandom().nextLong());
  }

  /** Stores a node's key, and replaces the list. Adds the key to the list if it is missing. */
  public void create(NodeKey own, int memberNumber, KeyList others) throws IOException {
    PublicNodeKey added = own.publicKey();
    boolean listed = others.find(added.node()).filter(it -> it.key().equals(added)).isPresent();
    writeList(list(), listed ? others : others.enrollLocally(added, memberNumber));
    own.write(key);
  }

  public KeyList readList() throws IOException {
    return readList(list());
  }

  /** Reads a list; the message of an exception is meant for the operator. */
  public static KeyList readList(Path file) throws IOException {
    try {
      return KeyList.parse(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (UnsupportedFormatException e) {
      throw new IOException("cannot read '" + file + "': " + e.getMessage(), e);
    } catch (NoSuchFileException | IllegalArgumentException e) {
      throw new IOException(
          "key list '" + file + "' is missing or corrupt; copy it from another node", e);
    }
  }

  /** Creates or replaces a list that has only one writer. */
  public static void writeList(Path file, KeyList list) throws IOException {
    DurableFile.write(
        file, list.text().getBytes(StandardCharsets.UTF_8), DurableFile.Access.PUBLIC);
  }

  /** Changes the stored list and returns the result. A running node service distributes it. */
  public KeyList update(UnaryOperator<KeyList> change) throws IOException {
    // A file lock excludes other processes, but not other threads.
    synchronized (KeyFiles.class) {
      try (FileChannel channel =
          FileChannel.open(
              lock(),
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              PrivateFiles.FILE)) {
        channel.lock();
        KeyList before = readList();
        KeyList after = change.apply(before);
        if (!after.equals(before) && !after.text().equals(before.text())) {
          writeList(list(), after);
        }
        return after;
      }
    }
  }
}
