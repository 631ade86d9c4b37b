package io.rulemaker.admin.status;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A member's view of its links to other nodes; serialized as one object per link. */
public record LinkStatus(String node, List<String> members, List<PeerLink> links) {
  public static final String UDP_ADVICE = "UDP is blocked; open the cluster port for UDP too";

  public static LinkStatus of(Reply.State state) {
    return new LinkStatus(state.node(), state.members(), state.links());
  }

  /** Returns the links as lines of text, grouped by link number. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (links.stream()
        .allMatch(link -> link.awaited() || (link.impaired() && link.number() == 0))) {
      lines.add("No redundant links. Connected members: " + String.join(", ", members));
    }
    if (!links.isEmpty()) {
      lines.add("Links as seen by " + node + ":");
    }
    int count = links.stream().mapToInt(PeerLink::number).max().orElse(-1) + 1;
    for (int number = 0; number < count; number++) {
      lines.add("link " + number);
      for (PeerLink link : links) {
        if (link.number() == number) {
          lines.add("  " + link.node() + " " + link.address() + " " + condition(link));
        }
      }
    }
    return lines;
  }

  private static String condition(PeerLink link) {
    if (link.awaited()) {
      return "not connected since " + since(link) + ": " + link.obstacle();
    }
    String state = link.up() ? "up" : "DOWN since " + since(link);
    return state
        + (link.dropsLargePackets() ? "; " + mtuAdvice(link) : "")
        + (link.udpBlocked() ? "; " + UDP_ADVICE : "");
  }

  /** Describes an MTU black hole and its remedy. */
  public static String mtuAdvice(PeerLink link) {
    return ("the path drops packets above %1$s bytes; repair it, or lower the MTU of this node's interface to %1$s")
        .formatted(link.pathMtu());
  }

  private static String since(PeerLink link) {
    return Instant.ofEpochMilli(link.sinceMs()).toString();
  }

  @JsonValue
  ArrayNode document() {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    for (PeerLink link : links) {
      array
          .addObject()
          .put("node", link.node())
          .put("link", link.number())
          .put("address", link.address())
          .put("up", link.up())
          .put("since", since(link))
          .put("obstacle", link.obstacle())
          .put("pathMtu", link.dropsLargePackets() ? Integer.valueOf(link.pathMtu()) : null)
          .put("udpBlocked", link.udpBlocked());
    }
    return array;
  }

  /** Returns the {@code links} XML element. */
  public Element xml() {
    Element xml = new Element("links").set("seen-by", node);
    for (PeerLink link : links) {
      xml.add(new Element("link"))
          .set("node", link.node())
          .set("number", Integer.toString(link.number()))
          .set("address", link.address())
          .set("up", Boolean.toString(link.up()))
          .set("since", since(link))
          .set("obstacle", link.obstacle())
          .set("path-mtu", link.dropsLargePackets() ? Integer.toString(link.pathMtu()) : null)
          .set("udp-blocked", link.udpBlocked() ? "true" : null);
    }
    return xml;
  }
}
