package io.rulemaker.transport;

import io.rulemaker.common.PrivateFiles;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeIdentity;
import io.rulemaker.transport.identity.NodeKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** The key files of a cluster with the members a, b, c and d, and the executors x and y. */
public final class TestKeys {
  public static final List<String> MEMBERS = List.of("a", "b", "c", "d");
  private static final List<String> NODES = List.of("a", "b", "c", "d", "x", "y");

  private final Path directory;

  /** Creates the files in a directory that the test deletes. */
  public TestKeys(Path directory) {
    this.directory = directory;
    try {
      String cluster = KeyFiles.newClusterId();
      KeyList list = KeyList.EMPTY;
      for (String node : NODES) {
        Files.createDirectories(directory.resolve(node));
        NodeKey key = NodeKey.create(cluster, node, Certificates.newKeyPair());
        files(node).create(key, MEMBERS.indexOf(node), list);
        list = files(node).readList();
      }
      for (String node : NODES) {
        KeyFiles.writeList(files(node).list(), list);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Creates the files in a directory that is deleted when the JVM exits. */
  public static TestKeys temporary() {
    try {
      Path directory = Files.createTempDirectory("keys");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
      return new TestKeys(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns member a or b of a cluster whose keys are golden files, and so never change. */
  public static NodeIdentity golden(String node, Path directory) throws Exception {
    Path key = Files.copy(new GoldenFile(node + ".key").path(), directory.resolve(node + ".key"));
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
    Files.write(directory.resolve(KeyFiles.LIST), new GoldenFile(KeyFiles.LIST).bytes());
    return NodeIdentity.open(key, node);
  }

  private static void delete(Path directory) {
    try {
      PrivateFiles.delete(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public KeyFiles files(String node) {
    return new KeyFiles(directory.resolve(node).resolve(KeyFiles.KEY));
  }

  public Path of(String node) {
    return files(node).key();
  }

  /** Copies a node's files to a new directory, as cloning its host does, and returns the key. */
  public Path copyOf(String node) throws IOException {
    Path copy = Files.createTempDirectory(directory, node);
    for (Path file : List.of(of(node), files(node).list())) {
      Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
    }
    return copy.resolve(KeyFiles.KEY);
  }

  public NodeIdentity identity(String node) {
    try {
      return NodeIdentity.open(of(node), node);
    } catch (ClusterLink.LinkException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Records in the files of one node that a member was removed. */
  public void remove(String on, String member) throws IOException {
    Members members = Members.first(MEMBERS, Map.of(), false);
    files(on).update(list -> list.revokeRemoved(members.without(member)));
  }
}
