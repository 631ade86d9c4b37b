package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses primitives, templates, groups, clones and bundles. */
final class ResourceReader {
  private static final Set<String> OPERATION_ATTRIBUTES =
      Set.of(
          "name",
          "interval",
          "timeout",
          "on-fail",
          "role",
          "requires",
          "enabled",
          "start-delay",
          "interval-origin",
          "record-pending",
          "description");

  private final StatementCursor words;
  private final UniqueIdGenerator ids;
  private final BlockReader blocks;

  ResourceReader(StatementCursor words, UniqueIdGenerator ids) {
    this.words = words;
    this.ids = ids;
    this.blocks = new BlockReader(words, ids);
  }

  /** Parses {@code primitive ID AGENT|@TEMPLATE …} and {@code rsc_template ID AGENT …}. */
  Element primitive(String tag, String id, AgentProviders providers) throws EditException {
    Element primitive = new Element(tag).set("id", ids.of(id));
    String agent = words.next("the agent (such as ocf:heartbeat:IPaddr2)");
    if (agent.startsWith("@")) {
      primitive.set("template", agent.substring(1));
    } else {
      setAgent(
          primitive, agent.contains(":") ? agent : "ocf:" + providers.select(agent) + ":" + agent);
    }
    while (words.has()) {
      if (words.take("op")) {
        operation(primitive);
      } else if (words.take("operations")) {
        Element operations = primitive.getOrCreateChild("operations");
        operations.set("id", words.takePair("$id"));
        operations.set("id-ref", words.takePair("$id-ref"));
      } else if (!description(primitive)
          && !blocks.readInto(primitive, "params", "meta", "utilization")) {
        implicitParameters(primitive);
      }
    }
    return primitive;
  }

  private void setAgent(Element primitive, String text) throws EditException {
    try {
      AgentId agent = AgentId.parse(text);
      primitive.set("class", agent.standard()).set("provider", agent.provider());
      primitive.set("type", agent.type());
    } catch (IllegalArgumentException e) {
      throw words.error(e.getMessage());
    }
  }

  private boolean description(Element resource) {
    String description = words.takePair("description");
    resource.set("description", description == null ? resource.get("description") : description);
    return description != null;
  }

  /** Parses name-value pairs that have no preceding keyword as parameters. */
  private void implicitParameters(Element primitive) throws EditException {
    if (!words.atPair() || primitive.child("instance_attributes") != null) {
      words.end();
    }
    blocks.read(primitive, "instance_attributes", primitive.id() + "-instance_attributes");
  }

  private void operation(Element primitive) throws EditException {
    Element op = new Element("op").set("name", words.next("the name of the operation"));
    String id = words.takePair("$id");
    List<StatementCursor.Pair> parameters = new ArrayList<>();
    while (words.atPair()) {
      StatementCursor.Pair pair = words.nextPair();
      if (OPERATION_ATTRIBUTES.contains(pair.name())) {
        op.set(pair.name(), pair.value());
      } else {
        parameters.add(pair);
      }
    }
    op.set("interval", op.get("interval", "0s"));
    String suffix = op.get("name") + "-" + op.get("interval");
    op.set("id", id == null ? ids.derived(primitive.id(), suffix) : ids.of(id));
    if (!parameters.isEmpty()) {
      Element block = op.add("instance_attributes", ids.of(op.id() + "-instance_attributes"));
      for (StatementCursor.Pair pair : parameters) {
        block.addPair(ids.derived(block.id(), pair.name()), pair.name(), pair.value());
      }
    }
    while (blocks.readInto(op, "op_params", "op_meta")) {
      // The loop condition parses each block, so the body is empty.
    }
    primitive.getOrCreateChild("operations").add(op);
  }

  /** A parsed collective resource: its element, without members, and the IDs of its members. */
  record Collective(Element element, List<String> members) {}

  /** Parses {@code group ID MEMBER… [params|meta …]}. */
  Collective group(String id) throws EditException {
    Element group = new Element("group").set("id", ids.of(id));
    List<String> members = new ArrayList<>();
    while (words.has() && !words.atPair() && !BlockReader.TAGS.containsKey(words.peek())) {
      members.add(words.next("a member"));
    }
    if (members.isEmpty()) {
      throw words.error("group '" + id + "' has no members; expected group ID MEMBER…");
    }
    attributes(group);
    return new Collective(group, members);
  }

  /** Parses {@code clone ID CHILD [params|meta …]}; {@code ms} defines a promotable clone. */
  Collective clone(String id, boolean promotable) throws EditException {
    Element clone = new Element("clone").set("id", ids.of(id));
    List<String> members = List.of(words.next("the resource to clone"));
    attributes(clone);
    if (promotable) {
      Element meta = clone.child("meta_attributes");
      if (meta == null || meta.has("id-ref")) {
        meta = clone.add("meta_attributes", ids.of(id + "-meta_attributes"));
      }
      meta.addPair(ids.of(meta.id() + "-promotable"), "promotable", "true");
    }
    return new Collective(clone, members);
  }

  private void attributes(Element resource) throws EditException {
    while (words.has()) {
      if (!description(resource) && !blocks.readInto(resource, "params", "meta")) {
        words.end();
      }
    }
  }

  /** Parses {@code bundle ID RUNTIME K=V… [network …] [storage …] [primitive ID] [meta …]}. */
  Collective bundle(String id) throws EditException {
    Element bundle = new Element("bundle").set("id", ids.of(id));
    List<String> members = new ArrayList<>(1);
    description(bundle);
    Element container = bundle.add(new Element(words.next("docker, podman or rkt")));
    words.pairsInto(container);
    // Convert "masters", the name of promoted-max before Pacemaker 2.0.
    String masters = container.get("masters");
    container.set("masters", null).set("promoted-max", container.get("promoted-max", masters));
    while (words.has()) {
      if (words.take("network")) {
        Element network = bundle.add(new Element("network"));
        words.pairsInto(network);
        mappings(network, "port-mapping", id);
      } else if (words.take("storage")) {
        mappings(bundle.add(new Element("storage")), "storage-mapping", id);
      } else if (words.take("primitive")) {
        members.add(words.next("the primitive of the bundle"));
      } else if (!blocks.readInto(bundle, "meta")) {
        words.end();
      }
    }
    return new Collective(bundle, members);
  }

  private void mappings(Element parent, String tag, String bundle) throws EditException {
    while (words.take(tag)) {
      Element mapping = parent.add(new Element(tag));
      words.pairsInto(mapping);
      mapping.set("id", ids.of(mapping.has("id") ? mapping.id() : bundle + "-" + tag));
    }
  }

  /** Parses {@code monitor RESOURCE[:ROLE] INTERVAL[:TIMEOUT]} into an operation element. */
  Element monitor(String resource, String role) throws EditException {
    String[] times = words.next("INTERVAL[:TIMEOUT]").split(":", 2);
    words.end();
    return new Element("op")
        .set("name", "monitor")
        .set("role", role)
        .set("interval", times[0])
        .set("timeout", times.length > 1 ? times[1] : null)
        .set("id", ids.of(resource + "-monitor-" + times[0]));
  }
}
