package io.rulemaker.transport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Runs members a, b and c on free ports of this host. */
final class PeerGroup implements AutoCloseable {
  static final int LOSS_DETECTION_MS = 1_000;

  private final TestKeys keys;
  private final Set<String> processes;
  private final int timeoutMs;
  private final Map<String, String> members = new LinkedHashMap<>();
  private final List<Peer> running = new ArrayList<>();

  /** Creates a group whose members have one address each, and run in this process. */
  PeerGroup(TestKeys keys) {
    this(keys, 1, Set.of(), LOSS_DETECTION_MS);
  }

  /**
   * Creates a group whose members have several addresses each, as in {@code host:port,host:port}.
   *
   * @param processes the members that run in their own processes
   * @param timeoutMs the loss detection time
   */
  PeerGroup(TestKeys keys, int links, Set<String> processes, int timeoutMs) {
    this.timeoutMs = timeoutMs;
    this.processes = processes;
    this.keys = keys;
    Iterator<List<String>> addresses = Loopback.free(3, links).iterator();
    for (String name : List.of("a", "b", "c")) {
      members.put(name, String.join(",", addresses.next()));
    }
  }

  Map<String, String> members() {
    return members;
  }

  /** Starts a member with the given key file. */
  Peer startWith(Path otherKey, String name) throws IOException {
    Peer peer =
        processes.contains(name)
            ? new PeerProcess(name, otherKey.toString(), timeoutMs, members)
            : new PeerThread(name, otherKey.toString(), timeoutMs, members);
    running.add(peer);
    return peer;
  }

  /** Starts members and waits until each of them has a view that contains all of them. */
  List<Peer> start(String... names) throws IOException, InterruptedException {
    List<Peer> started = new ArrayList<>();
    for (String name : names) {
      started.add(startWith(keys.of(name), name));
    }
    for (Peer peer : started) {
      peer.await(
          0,
          line ->
              line.startsWith("VIEW ")
                  && List.of(line.substring(5).split(",")).containsAll(List.of(names)),
          "the others");
    }
    return started;
  }

  @Override
  public void close() {
    running.forEach(Peer::close);
  }
}
