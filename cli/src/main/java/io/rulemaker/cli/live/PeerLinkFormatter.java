package io.rulemaker.cli.live;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.port.PeerLink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats a node's view of its links to other nodes, in all output formats. */
final class PeerLinkFormatter {
  private PeerLinkFormatter() {}

  /** Returns one line for each address of a node that this node is waiting for, with the reason. */
  static List<String> awaited(Reply.State state) {
    return state.links().stream()
        .filter(PeerLink::awaited)
        .map(link -> link.node() + " (" + link.address() + "): " + link.obstacle())
        .toList();
  }

  /** Formats links as a single line. */
  static String formatOneLine(List<PeerLink> links) {
    return links.stream()
        .map(link -> "link " + link.number() + " to " + link.node() + " (" + link.address() + ")")
        .collect(Collectors.joining(", "));
  }

  /** Formats a table with each link number followed by its peers. */
  static List<String> table(Reply.State state) {
    List<String> lines = new ArrayList<>();
    lines.add("Links of " + state.node() + ", as it sees them:");
    int links = state.links().stream().mapToInt(PeerLink::number).max().orElse(-1) + 1;
    for (int number = 0; number < links; number++) {
      lines.add("link " + number);
      for (PeerLink link : state.links()) {
        if (link.number() == number) {
          lines.add("  " + link.node() + " " + link.address() + " " + condition(link));
        }
      }
    }
    return lines;
  }

  private static String condition(PeerLink link) {
    if (link.awaited()) {
      return "waited for since " + since(link) + ": " + link.obstacle();
    }
    return link.up() ? "up" : "DOWN since " + since(link);
  }

  private static String since(PeerLink link) {
    return Instant.ofEpochMilli(link.sinceMs()).toString();
  }

  /** Returns a JSON array with one object per link. */
  static ArrayNode json(ObjectMapper mapper, List<PeerLink> links) {
    ArrayNode array = mapper.createArrayNode();
    for (PeerLink link : links) {
      array
          .addObject()
          .put("node", link.node())
          .put("link", link.number())
          .put("address", link.address())
          .put("up", link.up())
          .put("since", since(link))
          .put("obstacle", link.obstacle());
    }
    return array;
  }

  /** Returns the {@code links} XML element. */
  static Element xml(Reply.State state) {
    Element links = new Element("links").set("seen-by", state.node());
    for (PeerLink link : state.links()) {
      links
          .add(new Element("link"))
          .set("node", link.node())
          .set("number", Integer.toString(link.number()))
          .set("address", link.address())
          .set("up", Boolean.toString(link.up()))
          .set("since", since(link))
          .set("obstacle", link.obstacle());
    }
    return links;
  }
}
