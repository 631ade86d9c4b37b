package io.rulemaker.transport;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.transport.jgroups.JGroupsChannel;
import io.rulemaker.transport.kafka.KafkaChannel;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Runs a member, for tests. Arguments: its name, the key file, the loss detection time in ms, then
 * {@code name=host:port,…} for each member. It prints each event with a timestamp in ms, and reads
 * commands from standard input: {@code send MEMBER TEXT}, {@code burst COUNT} (alternates
 * broadcasts and direct messages), {@code big MEMBER BYTES}, {@code lead true|false}, {@code
 * confirm TEXT}, {@code timeout MS}, {@code close}. To use Kafka, pass {@code kafka:BROKERS} in
 * place of the key file; the entry {@code key} then names the key file, and {@code role} may be
 * {@code executor}.
 */
final class PeerMain implements ClusterLink.Listener {
  private static final String KAFKA = "kafka:";
  private static final int MAX_PRINTED_LENGTH = 60;

  private final Consumer<String> output;
  private ClusterView view;

  PeerMain(Consumer<String> output) {
    this.output = output;
  }

  public static void main(String[] args) throws Exception {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    new PeerMain(text -> System.out.println(System.currentTimeMillis() + " " + text))
        .run(List.of(args), in::readLine);
    System.exit(0);
  }

  /** Opens the link and executes commands, until one is {@code close} or null. */
  void run(List<String> arguments, Callable<String> commands) throws Exception {
    Map<String, String> members = new LinkedHashMap<>();
    for (String argument : arguments.subList(3, arguments.size())) {
      String[] member = argument.split("=", 2);
      members.put(member[0], member[1]);
    }
    String name = arguments.get(0);
    MemberChannel channel =
        channel(name, arguments.get(1), Integer.parseInt(arguments.get(2)), members);
    print("OPENING");
    try (ClusterLink link = new CamelClusterLink(name, channel)) {
      link.open(this);
      for (String line = commands.call();
          line != null && !line.equals("close");
          line = commands.call()) {
        execute(line.split(" ", 3), link);
      }
    } catch (ClusterLink.LinkException e) {
      print("ERROR " + e.getMessage());
    }
    print("CLOSED");
  }

  private static MemberChannel channel(
      String name, String bus, int lossDetectionMs, Map<String, String> members) {
    if (bus.startsWith(KAFKA)) {
      String brokers = bus.substring(KAFKA.length());
      return new KafkaChannel(
          new KafkaSettings(
              name,
              "test",
              brokers,
              Map.of(),
              1,
              Path.of(members.get("key")),
              lossDetectionMs,
              "executor".equals(members.get("role"))));
    }
    Map<String, List<String>> peers = new HashMap<>();
    members.forEach((member, addresses) -> peers.put(member, List.of(addresses.split(","))));
    return new JGroupsChannel(
        new LinkSettings(name, "test", peers.get(name), peers, Path.of(bus), lossDetectionMs));
  }

  private void execute(String[] words, ClusterLink link) {
    switch (words[0]) {
      case "lead" -> link.lead(Boolean.parseBoolean(words[1]));
      case "timeout" -> {
        link.setLossDetection(Integer.parseInt(words[1]));
        print("TIMEOUT " + words[1]);
      }
      case "confirm" -> link.confirm(() -> print("DID " + words[1]));
      case "send" -> link.send(words[1], new Effect.Note(words[2]));
      case "big" -> link.send(words[1], new Effect.Note("x".repeat(Integer.parseInt(words[2]))));
      case "burst" -> {
        for (int i = 0; i < Integer.parseInt(words[1]); i += 2) {
          link.broadcast(new Effect.Note("burst " + i));
          int next = i + 1;
          view.members().forEach(member -> link.send(member, new Effect.Note("burst " + next)));
        }
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  @Override
  public synchronized void viewed(ClusterView view) {
    this.view = view;
    print((view.cutOff() ? "ISOLATED " : "VIEW ") + String.join(",", view.members()));
  }

  @Override
  public void linked(List<PeerLink> links) {
    for (PeerLink link : links) {
      String how = link.awaited() ? ": " + link.obstacle() : link.up() ? " up" : " down";
      print("LINK " + link.node() + " " + link.number() + how);
    }
  }

  @Override
  public void removed() {
    print("REMOVED");
  }

  @Override
  public void duplicated(String node, String origin) {
    print("DUPLICATE " + node);
  }

  @Override
  public void refused() {
    print("REFUSED");
  }

  @Override
  public void outranked(String why) {
    print("OUTRANKED " + why);
  }

  @Override
  public void received(String sender, Message message) {
    String text = ((Effect.Note) message).text();
    print(
        "GOT "
            + sender
            + " "
            + (text.length() > MAX_PRINTED_LENGTH ? text.length() + " characters" : text));
  }

  private void print(String line) {
    output.accept(line);
  }
}
