package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.scheduler.config.DiskHealth;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.status.AttributeAges;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node (L-6). Like {@link OperationHistory} and {@link HistoryEntry}, this is a view
 * that reads and changes its element in place, because the scheduler and the followers receive the
 * XML, including the attributes that only Pacemaker writes.
 */
public record NodeState(Element xml) {
  static final String TAG = "node_state";
  private static final String ATTRIBUTES = "transient_attributes";

  /** How far a node has joined, or is expected to. */
  public enum Phase {
    /** The node accepts actions. */
    MEMBER,
    /** The node may be up, but has not joined this leader. */
    PENDING,
    DOWN,
    /** A phase that only Pacemaker records, such as {@code banned}. */
    OTHER,
    /** No leader has seen the node. */
    UNSEEN;

    private static Phase of(String text) {
      return switch (text) {
        case "member" -> MEMBER;
        case "pending" -> PENDING;
        case "down" -> DOWN;
        case "" -> UNSEEN;
        default -> OTHER;
      };
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A transient attribute. */
  public record Attribute(String id, String name, String value) {}

  /** Returns the node states of a CIB; none if it has no status section. */
  public static List<NodeState> all(Element cib) {
    return cib.childrenOf("status", TAG).stream().map(NodeState::new).toList();
  }

  /** Returns a node's state in a CIB, or an empty and detached state if there is none. */
  public static NodeState of(Element cib, String node) {
    Element status = cib.child("status");
    Element state = status == null ? null : status.child(TAG, "uname", node);
    return new NodeState(state == null ? new Element(TAG) : state);
  }

  /** Returns the values of a private attribute by node name; nodes without it are left out. */
  public static Map<String, String> privateValues(Element cib, String name) {
    Map<String, String> values = new TreeMap<>();
    for (NodeState state : all(cib)) {
      String value = state.attribute(name, /* forAgents= */ true);
      if (value != null && !state.name().isEmpty()) {
        values.put(state.name(), value);
      }
    }
    return values;
  }

  /** Returns those of the given nodes that have reported that they cannot store a vote in time. */
  public static List<String> unwritable(Element cib, Collection<String> nodes) {
    return DiskHealth.unwritable(privateValues(cib, DiskHealth.ATTRIBUTE), nodes);
  }

  /** Builds a state from copies of the parts in which it is replicated. */
  public static NodeState assemble(
      Element head, @Nullable Element attributes, List<Element> histories) {
    NodeState state = new NodeState(head.copy());
    if (attributes != null) {
      state.xml.add(attributes.copy());
    }
    histories.forEach(history -> state.addHistory(history.copy()));
    return state;
  }

  /** Returns the node's name; empty if a recorded state has none. */
  public String name() {
    return xml.get("uname", "");
  }

  public String id() {
    return xml.id();
  }

  public void setId(String id) {
    xml.set("id", id).children("lrm").forEach(lrm -> lrm.set("id", id));
  }

  public Phase join() {
    return Phase.of(xml.get("join", ""));
  }

  /** Returns {@code MEMBER} while the node may run resources, and {@code DOWN} once it cannot. */
  public Phase expected() {
    return Phase.of(xml.get("expected", ""));
  }

  public boolean hasJoined() {
    return join() == Phase.MEMBER;
  }

  public boolean isExpectedUp() {
    return expected() == Phase.MEMBER;
  }

  public boolean isExpectedDown() {
    return expected() == Phase.DOWN;
  }

  /** Returns whether a member or an executor was lost, and is not confirmed down. */
  public boolean isLost() {
    return join() == Phase.DOWN && isExpectedUp();
  }

  public boolean isExecutor() {
    return ExecutorNodes.isExecutor(xml);
  }

  public void setExecutor(boolean executor) {
    ExecutorNodes.mark(xml, executor);
  }

  public void setMaintenance(boolean on) {
    xml.set("node_in_maintenance", on ? "1" : "0");
  }

  /**
   * Records that the node accepts actions. Returns false if the state that it retained shows that
   * it has remained a member across a leader change, in which case it keeps its join time.
   */
  public boolean markJoined(@Nullable NodeState retained, long nowSeconds) {
    boolean previouslySeen = xml.has("in_ccm") && join() != Phase.PENDING;
    String known = retained == null || previouslySeen ? "" : retained.xml.get("in_ccm", "");
    boolean wasMember = known.matches("[1-9]\\d+");
    setUpSince(wasMember ? known : Long.toString(nowSeconds));
    setPhases(Phase.MEMBER, Phase.MEMBER);
    return !wasMember;
  }

  /** Records that an executor may be up. */
  public void markAwaited(long nowSeconds) {
    if (!hasJoined()) {
      setUpSince(Long.toString(nowSeconds));
    }
    setPhases(Phase.PENDING, Phase.MEMBER);
  }

  /** Records that the node is unreachable. It is fenced unless it is expected to be down. */
  public void markAbsent(Phase expected) {
    setUpSince("0");
    setPhases(Phase.DOWN, expected);
  }

  public void setExpected(Phase expected) {
    xml.set("expected", expected.toString());
  }

  void setPhases(Phase join, Phase expected) {
    xml.set("join", join.toString()).set("expected", expected.toString());
  }

  private void setUpSince(String seconds) {
    xml.set("in_ccm", seconds).set("crmd", seconds);
  }

  public List<OperationHistory> histories() {
    return historyElements().map(OperationHistory::new).toList();
  }

  /** Returns the histories in the form in which they are replicated. */
  public Stream<Element> historyElements() {
    return xml.grandchildren("lrm", "lrm_resources").stream()
        .flatMap(resources -> resources.children("lrm_resource").stream());
  }

  /** Returns the operations of a resource. {@link StatusDocument} has an index for frequent use. */
  public Stream<HistoryEntry> operations(String resource) {
    return historyElements()
        .filter(history -> resource.equals(history.id()))
        .flatMap(history -> new OperationHistory(history).entries().stream());
  }

  /** Returns the {@link OperationHistory#observations} of a resource. */
  public List<HistoryEntry> observations(String resource) {
    return histories().stream()
        .filter(history -> resource.equals(history.resource()))
        .flatMap(history -> history.observations().stream())
        .toList();
  }

  public boolean holdsShutdownLocks() {
    return histories().stream().anyMatch(OperationHistory::isLocked);
  }

  void addHistory(Element history) {
    section("lrm").getOrCreateChild("lrm_resources").add(history);
  }

  /** Removes all histories. Not for the states of a {@link StatusDocument}, which indexes them. */
  public void removeHistories() {
    xml.removeChildren(child -> child.is("lrm"));
  }

  /** Returns the transient attributes in the form in which they are replicated, if any. */
  public @Nullable Element attributesElement() {
    return xml.child(ATTRIBUTES);
  }

  /** Returns the attributes that rules can read, by name. */
  public Map<String, String> attributes() {
    return attributesIn(attributesElement());
  }

  /** Like {@link #attributes}, for a replicated {@link #attributesElement}. */
  public static Map<String, String> attributesIn(@Nullable Element attributes) {
    return attributes == null ? Map.of() : NameValueBlocks.all(attributes, block(false));
  }

  /** Returns the attributes that rules can read and whose names begin with a prefix. */
  public Stream<String> attributeNames(String prefix) {
    return xml.childrenOf(ATTRIBUTES, block(false)).stream()
        .flatMap(set -> set.children("nvpair").stream())
        .map(pair -> pair.get("name", ""))
        .filter(name -> name.startsWith(prefix));
  }

  /** Returns all attributes, including those that are private to agents. */
  public List<Attribute> allAttributes() {
    return xml.childrenOf(ATTRIBUTES).stream()
        .flatMap(set -> set.children("nvpair").stream())
        .map(pair -> new Attribute(pair.get("id", ""), pair.get("name", ""), pair.get("value", "")))
        .toList();
  }

  public @Nullable String attribute(String name) {
    return attribute(name, false);
  }

  /** Returns the value of a private or regular attribute, or null if it is unset. */
  public @Nullable String attribute(String name, boolean forAgents) {
    Element pair = findPair(name, forAgents);
    return pair == null ? null : pair.get("value");
  }

  /** Sets an attribute that rules can read; a null value removes it. */
  public void setAttribute(String name, @Nullable String value) {
    setAttribute(name, value, false, null);
  }

  /** Sets an attribute. A new one is stored in the set with the given ID, unless that is null. */
  public void setAttribute(
      String name, @Nullable String value, boolean forAgents, @Nullable String setId) {
    Element pair = findPair(name, forAgents);
    if (!forAgents && pair != null && !Objects.equals(value, pair.get("value"))) {
      AttributeAges.reset(xml, name);
    }
    if (pair != null && value == null) {
      pair.detach();
    } else if (pair != null) {
      pair.set("value", value);
    } else if (value != null) {
      String set = setId != null ? setId : (forAgents ? "private-" : "status-") + id();
      section(ATTRIBUTES)
          .getOrCreateChild(block(forAgents), set)
          .addPair(set + "-" + name, name, value);
    }
  }

  /** Replaces the times at which the attributes received their values. */
  public void setAttributeAges(Map<String, AttributeAges.Stamp> stamps) {
    AttributeAges.write(xml, stamps);
  }

  private @Nullable Element findPair(String name, boolean forAgents) {
    Element attributes = attributesElement();
    return attributes == null ? null : attributes.pair(block(forAgents), name);
  }

  private static String block(boolean forAgents) {
    return forAgents ? "private_attributes" : "instance_attributes";
  }

  private Element section(String tag) {
    Element child = xml.child(tag);
    return child != null ? child : xml.add(tag, id());
  }

  /** Returns a number that changes whenever any part of this state changes. */
  public int revision() {
    return xml.revision();
  }

  /** Returns the total length of all names and values, in characters. */
  public long size() {
    return sizeOf(xml);
  }

  private static long sizeOf(Element element) {
    long size = 0;
    for (int i = 0; i < element.attributeCount(); i++) {
      size += element.attributeName(i).length() + element.attributeValue(i).length();
    }
    for (Element child : element.children()) {
      size += sizeOf(child);
    }
    return size;
  }
}
