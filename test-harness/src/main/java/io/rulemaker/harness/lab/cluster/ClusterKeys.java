package io.rulemaker.harness.lab.cluster;

import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import io.rulemaker.transport.identity.NodeKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The key files of a cluster that runs on one host, in a subdirectory per node. */
public record ClusterKeys(Path directory) {
  public KeyFiles of(String node) {
    return new KeyFiles(directory.resolve(node).resolve(KeyFiles.KEY));
  }

  /** Creates a key for each node, and enrolls it with all others. */
  public void create(Collection<String> members, Collection<String> executors) throws IOException {
    String cluster = KeyFiles.newClusterId();
    List<String> numbered = members.stream().sorted().toList();
    List<NodeKey> keys = new ArrayList<>();
    KeyList list = KeyList.EMPTY;
    for (String node : Stream.concat(members.stream(), executors.stream()).toList()) {
      NodeKey key = NodeKey.create(cluster, node, Certificates.newKeyPair());
      keys.add(key);
      list = list.enrollLocally(key.publicKey(), numbered.indexOf(node));
    }
    for (NodeKey key : keys) {
      String node = key.publicKey().node();
      Files.createDirectories(directory.resolve(node));
      of(node).create(key, numbered.indexOf(node), list);
    }
  }
}
