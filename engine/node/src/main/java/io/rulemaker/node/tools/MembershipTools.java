package io.rulemaker.node.tools;

import io.rulemaker.common.command.ToolOptions;
import io.rulemaker.common.command.ToolOptions.UsageException;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.tools.ToolCall.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Emulates the output of Corosync's membership and link tools for scripts that parse it: the keys
 * of {@code corosync-cmapctl}, and {@code corosync-cfgtool -s}.
 */
record MembershipTools(StateView view) {
  /** Handles {@code corosync-cmapctl [PREFIX]}, {@code -b PREFIX} and {@code -g KEY}. */
  Result cmapctl(ToolCall call) throws UsageException {
    List<String> words = new ArrayList<>(call.arguments());
    boolean exact = words.remove("-g");
    words.removeIf(word -> word.equals("-b") || word.equals("-m"));
    if (words.size() > 1 || !words.isEmpty() && words.get(0).startsWith("-")) {
      throw new UsageException(
          "only reading is supported: specify a key prefix, or no arguments for all keys");
    }
    String wanted = words.isEmpty() ? "" : words.get(0);
    String lines =
        keys().entrySet().stream()
            .filter(key -> exact ? key.getKey().equals(wanted) : key.getKey().startsWith(wanted))
            .map(key -> key.getKey() + " " + key.getValue())
            .collect(Collectors.joining("\n"));
    return lines.isEmpty() ? Result.notFound("key '" + wanted + "' not found") : Result.of(lines);
  }

  private Map<String, String> keys() {
    Map<String, String> keys = new TreeMap<>();
    view.property("cluster-name").ifPresent(name -> put(keys, "totem.cluster_name", "str", name));
    int number = 0;
    for (String node : view.nodes()) {
      String id = view.nodeId(node);
      String address = address(node);
      put(keys, "nodelist.node." + number + ".name", "str", node);
      put(keys, "nodelist.node." + number + ".nodeid", "u32", id);
      put(keys, "nodelist.node." + number + ".ring0_addr", "str", address);
      number++;
      boolean joined = view.isConnected(node);
      put(keys, "runtime.members." + id + ".ip", "str", "r(0) ip(" + address + ")");
      put(keys, "runtime.members." + id + ".status", "str", joined ? "joined" : "left");
    }
    put(keys, "runtime.votequorum.quorate", "u8", view.state().quorate() ? "1" : "0");
    return keys;
  }

  private static void put(Map<String, String> keys, String key, String type, String value) {
    keys.put(key, "(" + type + ") = " + value);
  }

  /** Returns the host of a member's first address, or the member's name if it has none. */
  private String address(String node) {
    return Members.of(view.state().cib())
        .map(members -> members.all().get(node))
        .flatMap(member -> member.addresses().stream().findFirst())
        .map(address -> address.replaceFirst(":\\d+$", ""))
        .orElse(node);
  }

  /** Handles {@code corosync-cfgtool -s} and {@code -n}: prints the state of each link. */
  Result cfgtool(ToolCall call) throws UsageException {
    ToolOptions.parse(call.arguments(), "s/- n/- b/- r/- i/-: a/-:");
    Reply.State state = view.state();
    StringBuilder text = new StringBuilder("Local node ID " + view.nodeId(state.node()));
    text.append(", transport tcp");
    int links =
        state.links().stream()
            .filter(link -> !link.node().equals(PeerLink.WITNESS))
            .mapToInt(PeerLink::number)
            .max()
            .orElse(0);
    for (int number = 0; number <= links; number++) {
      text.append("\nLINK ID ").append(number).append(" tcp");
      text.append("\n\taddr\t= ").append(address(state.node())).append("\n\tstatus:");
      for (String node : view.nodes()) {
        text.append("\n\t\tnodeid: %10s:\t".formatted(view.nodeId(node)));
        String status = isUp(node, number) ? "connected" : "disconnected";
        text.append(node.equals(state.node()) ? "localhost" : status);
      }
    }
    return Result.of(text.toString());
  }

  private boolean isUp(String node, int number) {
    return view.state().links().stream()
        .filter(link -> link.node().equals(node) && link.number() == number)
        .map(PeerLink::up)
        .findFirst()
        .orElse(view.isConnected(node));
  }
}
