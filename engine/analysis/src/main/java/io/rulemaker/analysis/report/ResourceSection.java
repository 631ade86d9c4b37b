package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.HashOrder;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Ticket;
import io.rulemaker.scheduler.place.LocationRule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the resource list, and the tickets and bans that restrict the resources. */
public record ResourceSection(View view, Page page) {

  public void write() {
    boolean byNode = view.shows(Show.BY_NODE);
    boolean inactive = view.shows(Show.INACTIVE);
    if (byNode && !inactive) {
      return;
    }
    if (view.cluster().resources.stream().anyMatch(view::isInListedState)) {
      page.xml.add(new ResourceXml(view).all());
    }
    boolean wasWritten = page.isWritten();
    page.begin(
        byNode ? "Inactive Resources" : inactive ? "Full List of Resources" : "Active Resources");
    if (!new ResourceText(view).writeAll(page.text)) {
      page.setWritten(wasWritten); // No empty line follows an empty list that comes first.
      page.text.item(
          byNode ? "No inactive resources" : inactive ? "No resources" : "No active resources");
    }
    page.text.end();
  }

  public void writeTickets() {
    Cluster cluster = view.cluster();
    if (cluster.tickets.isEmpty()) {
      return;
    }
    page.begin("Tickets");
    XmlNode list = page.xml.add("tickets");
    for (String id : HashOrder.ofTickets(cluster.tickets.keySet())) {
      Ticket ticket = cluster.tickets.get(id);
      String status = ticket.granted() ? "granted" : "revoked";
      Element state = ticketState(id);
      String granted =
          state.has("last-granted") ? page.times.calendar(Times.read(state, "last-granted")) : null;
      page.text.item(
          id
              + (page.isHtml() ? ":\t" : ": ")
              + status
              + (ticket.standby() ? " [standby]" : "")
              + (granted == null ? "" : " last-granted=\"" + granted + "\""));
      XmlNode xml =
          list.add("ticket")
              .set("id", id)
              .set("status", status)
              .set("standby", ticket.standby())
              .set("last-granted", granted);
      if (view.shows(Show.CURRENT_ATTRIBUTES)) {
        state.forEachAttribute(
            (name, value) ->
                xml.set(name, name.matches("status|standby|last-granted") ? null : value));
      }
    }
    page.text.end();
  }

  private Element ticketState(String ticket) {
    return view.cluster().cib.childrenOf("status", "tickets").stream()
        .map(tickets -> tickets.child("ticket_state", "id", ticket))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseGet(() -> new Element("ticket_state"));
  }

  /**
   * Writes the negative location constraints whose ID starts with a prefix. The constraints must
   * have been read already.
   */
  public void writeBans(String prefix) {
    Set<String> constraints = new HashSet<>();
    view.cluster().cib.descendants("rsc_location").forEach(each -> constraints.add(each.id()));
    Map<String, List<LocationRule>> rules =
        LocationRule.of(view.cluster(), constraint -> constraint.id() != null).stream()
            .collect(Collectors.groupingBy(rule -> rule.constraint().id()));
    List<String> lines = new ArrayList<>();
    XmlNode list = new XmlNode("bans");
    List<Node> nodes = view.cluster().nodes;
    List<LocationPreference> locations = view.cluster().locations;
    for (int i = locations.size() - 1; i >= 0; i--) {
      LocationPreference ban = locations.get(i);
      if (constraints.contains(ban.id())
          && (view.selection().names(ban.resource())
              || view.selection().names(ban.resource().top()))) {
        for (int n = nodes.size() - 1; n >= 0; n--) {
          Node node = nodes.get(n);
          if (ban.scores().getOrDefault(node, 0) < 0) {
            String id = banId(ban, node, rules.getOrDefault(ban.id(), List.of()));
            if (id.startsWith(prefix)) {
              lines.add(ban(id, ban, node, list));
            }
          }
        }
      }
    }
    if (!lines.isEmpty()) {
      page.list("Negative Location Constraints", lines);
      page.xml.add(list);
    }
  }

  /** Returns the ID of the rule that gave a node its score, or else the ID of the constraint. */
  private static String banId(LocationPreference ban, Node node, List<LocationRule> rules) {
    OptionalInt score = OptionalInt.of(ban.scores().get(node));
    return rules.stream()
        .filter(rule -> rule.score(node).equals(score))
        .map(rule -> rule.rule().get("id", ban.id()))
        .findFirst()
        .orElse(ban.id());
  }

  private String ban(String id, LocationPreference ban, Node node, XmlNode list) {
    boolean promotedOnly = ban.role() == Role.PROMOTED;
    list.add("ban")
        .set("id", id)
        .set("resource", ban.resource().id)
        .set("node", node.name)
        .set("weight", ban.scores().get(node))
        .set("promoted-only", promotedOnly)
        .set("master_only", promotedOnly);
    return "%s\tprevents %s from running %son %s"
        .formatted(
            id,
            ban.resource().id,
            promotedOnly ? "in Promoted role " : "",
            NodeSection.name(view, node));
  }
}
