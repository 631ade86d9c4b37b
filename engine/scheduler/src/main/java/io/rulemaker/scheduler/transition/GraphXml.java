package io.rulemaker.scheduler.transition;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.transition.ActionHead.Kind;
import io.rulemaker.scheduler.transition.TransitionGraph.Options;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts transition graphs to and from XML (OG-42 to OG-45). */
public final class GraphXml {
  private static final String META = "CRM_meta_";

  private GraphXml() {}

  public static Element write(TransitionGraph graph) {
    Element root = write(graph.options());
    List<Synapse> synapses = graph.synapses();
    for (int id = 0; id < synapses.size(); id++) {
      root.add(write(synapses.get(id), id));
    }
    return root;
  }

  /** Returns the graph as XML text. For a large graph, this needs far less memory than a tree. */
  public static String text(TransitionGraph graph) {
    return parts(graph).collect(Collectors.joining());
  }

  /** Returns {@link #text} in consecutive parts, which are created as they are consumed. */
  public static Stream<String> parts(TransitionGraph graph) {
    Element root = write(graph.options());
    List<Synapse> synapses = graph.synapses();
    return synapses.isEmpty()
        ? Stream.of(CibWriter.write(root))
        : CibWriter.parts(root, synapses.size(), id -> write(synapses.get(id), id));
  }

  private static Element write(Options options) {
    Element root =
        new Element("transition_graph")
            .set("cluster-delay", options.clusterDelay())
            .set("fencing-timeout", options.fencingTimeout())
            .set("failed-stop-offset", "INFINITY")
            .set("failed-start-offset", options.startFailureIsFatal() ? "INFINITY" : "1")
            .set("batch-limit", options.batchLimit())
            .set("transition_id", "1");
    if (options.migrationLimit() > 0) {
      root.set("migration-limit", Integer.toString(options.migrationLimit()));
    }
    if (options.recheckAt() > 0) {
      root.set("recheck-by", Long.toString(options.recheckAt()));
    }
    return root;
  }

  private static Element write(Synapse synapse, int id) {
    Element element = new Element("synapse").set("id", Integer.toString(id));
    if (synapse.priority() > 0) {
      element.set("priority", Integer.toString(synapse.priority()));
    }
    element.add(new Element("action_set")).add(write(synapse.action()));
    Element inputs = element.add(new Element("inputs"));
    synapse.inputs().forEach(input -> inputs.add(new Element("trigger")).add(write(input)));
    return element;
  }

  private static Element write(ActionHead head) {
    Element element = new Element(tag(head.kind()));
    if (head.type() == Task.LRM_DELETE) {
      element.set("mode", "cib");
    }
    return element
        .set("id", Integer.toString(head.id()))
        .set("operation", head.task())
        .set("operation_key", head.key())
        .set("internal_operation_key", head.internalKey())
        .set("on_node", head.node())
        .set("on_node_uuid", head.nodeId())
        .set("router_node", head.router());
  }

  private static String tag(Kind kind) {
    return switch (kind) {
      case RESOURCE -> "rsc_op";
      case FENCING, CLUSTER -> "crm_event";
      case PSEUDO -> "pseudo_event";
    };
  }

  private static Element write(GraphAction action) {
    Element element = write(action.head());
    if (action.lockedSince() > 0) {
      element.set("shutdown-lock", Long.toString(action.lockedSince()));
    }
    GraphAction.Instance primitive = action.primitive();
    if (primitive != null) {
      element.add(
          new Element("primitive")
              .set("id", primitive.id())
              .set("long-id", primitive.longId())
              .set("class", primitive.agentClass())
              .set("provider", primitive.provider())
              .set("type", primitive.type()));
    }
    writeAttributes(action, element.add(new Element("attributes")));
    if (!action.downed().isEmpty()) {
      Element downed = element.add(new Element("downed"));
      action.downed().forEach(id -> downed.add(new Element("node").set("id", id)));
    }
    if (!action.maintenance().isEmpty()) {
      Element nodes = element.add(new Element("maintenance"));
      for (Map.Entry<String, Boolean> change : action.maintenance().entrySet()) {
        Element node = nodes.add(new Element("node").set("id", change.getKey()));
        node.set("node_in_maintenance", change.getValue() ? "1" : "0");
      }
    }
    return element;
  }

  private static void writeAttributes(GraphAction action, Element element) {
    SortedMap<String, String> attributes = new TreeMap<>();
    for (Map.Entry<String, String> parameter : action.parameters().entrySet()) {
      String name = parameter.getKey();
      if (!name.isEmpty() && Character.isDigit(name.charAt(0))) {
        // XML attribute names cannot begin with a digit.
        element.add(new Element("param").set("name", name).set("value", parameter.getValue()));
      } else {
        attributes.put(name, parameter.getValue());
      }
    }
    action.meta().forEach((name, value) -> attributes.put(META + name, value));
    attributes.forEach(element::set);
  }

  /** Reads a graph written by {@link #write} in this or an older version. */
  public static TransitionGraph read(Element root) {
    List<Synapse> synapses = new ArrayList<>();
    for (Element synapse : root.children("synapse")) {
      List<ActionHead> inputs = new ArrayList<>();
      for (Element trigger : synapse.childrenOf("inputs")) {
        inputs.add(readHead(trigger.children().get(0)));
      }
      synapses.add(
          new Synapse(
              number(synapse, "priority"),
              readAction(synapse.child("action_set").children().get(0)),
              inputs));
    }
    Options options =
        new Options(
            root.get("cluster-delay"),
            root.get("fencing-timeout"),
            "INFINITY".equals(root.get("failed-start-offset")),
            root.get("batch-limit"),
            number(root, "migration-limit"),
            Long.parseLong(root.get("recheck-by", "0")));
    return new TransitionGraph(options, synapses);
  }

  private static int number(Element element, String name) {
    return Integer.parseInt(element.get(name, "0"));
  }

  private static ActionHead readHead(Element element) {
    String task = element.get("operation");
    Kind kind =
        switch (element.name()) {
          case "rsc_op" -> Kind.RESOURCE;
          case "pseudo_event" -> Kind.PSEUDO;
          default -> "stonith".equals(task) ? Kind.FENCING : Kind.CLUSTER;
        };
    return new ActionHead(
        number(element, "id"),
        kind,
        task,
        element.get("operation_key"),
        element.get("internal_operation_key"),
        element.get("on_node"),
        element.get("on_node_uuid"),
        element.get("router_node"));
  }

  private static GraphAction readAction(Element element) {
    SortedMap<String, String> parameters = new TreeMap<>();
    SortedMap<String, String> meta = new TreeMap<>();
    Element attributes = element.child("attributes");
    attributes.forEachAttribute(
        (name, value) -> {
          if (name.startsWith(META)) {
            meta.put(name.substring(META.length()), value);
          } else {
            parameters.put(name, value);
          }
        });
    attributes.children().forEach(each -> parameters.put(each.get("name"), each.get("value")));
    Element primitive = element.child("primitive");
    Map<String, Boolean> maintenance = new LinkedHashMap<>();
    for (Element node : element.childrenOf("maintenance")) {
      maintenance.put(node.id(), "1".equals(node.get("node_in_maintenance")));
    }
    return new GraphAction(
        readHead(element),
        primitive == null
            ? null
            : new GraphAction.Instance(
                primitive.id(),
                primitive.get("long-id"),
                primitive.get("class"),
                primitive.get("provider"),
                primitive.get("type")),
        parameters,
        meta,
        Long.parseLong(element.get("shutdown-lock", "0")),
        element.childrenOf("downed").stream().map(Element::id).toList(),
        maintenance);
  }
}
