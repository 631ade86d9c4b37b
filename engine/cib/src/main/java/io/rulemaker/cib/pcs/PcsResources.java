package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Implements the {@code pcs resource …} and {@code pcs stonith …} configuration commands.
 *
 * @param devices true for {@code pcs stonith}
 */
record PcsResources(ConfigurationEdit edit, PcsArguments words, boolean devices) {
  /** The interval of the default monitor added to a new resource that does not specify one. */
  private static final String MONITOR_INTERVAL = "10s";

  private static final String DEVICE_MONITOR_INTERVAL = "60s";

  /** Maps clone meta-attribute names used before Pacemaker 2.1 to their current names. */
  private static final Map<String, String> LEGACY_NAME_MAP =
      Map.of("master-max", "promoted-max", "master-node-max", "promoted-node-max");

  String execute() throws EditException {
    String verb = words.next("the subcommand");
    return switch (verb) {
      case "create" -> create();
      case "update" -> update();
      case "delete", "remove" -> delete(words.rest());
      case "clone", "promotable", "master" -> createClone(verb);
      case "unclone" -> unclone();
      case "group" -> group();
      case "bundle" -> new PcsBundles(edit, words).execute();
      case "ungroup" ->
          new PcsGroups(edit, words).removeFromGroup(words.next("the group"), words.rest());
      case "op" -> operation();
      case "defaults" -> new PcsDefaults(edit, words, "rsc_defaults").execute();
      case "level" -> new PcsFencingLevels(edit, words).execute();
      default ->
          throw new EditException(
              "'" + verb + "' is not a configuration subcommand; see 'rulemaker resource --help'");
    };
  }

  private void statement(List<String> statement) throws EditException {
    new CrmshLoader(edit.result(), false).statement(statement);
  }

  private String create() throws EditException {
    String id = words.next("the id");
    String agent = words.next("the agent (such as ocf:heartbeat:IPaddr2)");
    List<String> primitive = new ArrayList<>(List.of("primitive", id));
    primitive.add(devices && !agent.contains(":") ? "stonith:" + agent : agent);
    words.take("params"); // Accept the crmsh keyword, which old pcs documentation also uses.
    addPairs(primitive, "params", words.pairs());
    List<String> clone = List.of();
    boolean monitored = words.option("--no-default-ops") != null;
    PcsGroups groups = new PcsGroups(edit, words);
    String group = words.option("--group");
    String bundle = null;
    while (words.has()) {
      if (words.take("op")) {
        do {
          String name = words.next("the name of the operation");
          monitored |= name.equals("monitor");
          addPairs(primitive, "op", words.pairs(), name);
        } while (words.has() && !isKeyword(words.peek()));
      } else if (words.take("meta")) {
        addPairs(primitive, "meta", words.pairs());
      } else if (words.take("group")) {
        group = words.next("the group");
        groups.parsePosition();
      } else if (words.take("bundle")) {
        bundle = words.next("the bundle");
      } else if (isCloneKeyword(words.peek())) {
        clone = buildCloneStatement(words.next("clone"), id);
      } else {
        words.end();
      }
    }
    if (!monitored) {
      primitive.addAll(
          List.of(
              "op",
              "monitor",
              "interval=" + (devices ? DEVICE_MONITOR_INTERVAL : MONITOR_INTERVAL)));
    }
    statement(primitive);
    if (words.option("--disabled") != null) {
      edit.meta(id, "target-role", "Stopped");
    }
    for (String option : List.of("--clone", "--master", "--promotable")) {
      clone = words.option(option) == null ? clone : buildCloneStatement(option.substring(2), id);
    }
    if (!clone.isEmpty()) {
      statement(clone);
    }
    if (group != null) {
      groups.putInto(group, List.of(id));
    }
    if (bundle != null) {
      PcsBundles.addMember(edit, bundle, id);
    }
    edit.tree().resource(id); // Adds the ID to tree().named(), which --wait checks.
    return "created " + id;
  }

  private static boolean isKeyword(String word) {
    return List.of("op", "meta", "group", "bundle").contains(word) || isCloneKeyword(word);
  }

  private static boolean isCloneKeyword(String word) {
    return List.of("clone", "promotable", "master").contains(word);
  }

  private static void addPairs(
      List<String> statement, String keyword, Map<String, String> pairs, String... before) {
    if (!pairs.isEmpty() || before.length > 0) {
      statement.add(keyword);
      statement.addAll(List.of(before));
      pairs.forEach((name, value) -> statement.add(name + "=" + value));
    }
  }

  /** Builds a crmsh clone statement from the remaining arguments. */
  private List<String> buildCloneStatement(String verb, String resource) throws EditException {
    boolean promotable = !verb.equals("clone");
    String id = resource + (verb.equals("master") ? "-master" : "-clone");
    if (words.has() && !words.atPair() && !isKeyword(words.peek())) {
      id = words.next("the id");
    }
    words.take("meta");
    List<String> statement = new ArrayList<>(List.of(promotable ? "ms" : "clone", id, resource));
    Map<String, String> pairs = words.pairs();
    if (words.take("meta")) {
      pairs.putAll(words.pairs());
    }
    if (!pairs.isEmpty()) {
      statement.add("meta");
      pairs.forEach(
          (name, value) -> statement.add(LEGACY_NAME_MAP.getOrDefault(name, name) + "=" + value));
    }
    return statement;
  }

  /** Executes {@code clone|promotable R [ID] [meta] [K=V…]} or {@code master [ID] R [K=V…]}. */
  private String createClone(String verb) throws EditException {
    String first = words.next("the resource");
    List<String> statement;
    if (verb.equals("master") && edit.tree().findResource(first) == null && words.has()) {
      String resource = words.next("the resource");
      statement = buildCloneStatement(verb, resource);
      statement.set(1, first);
    } else {
      statement = buildCloneStatement(verb, edit.tree().resource(first).id());
    }
    words.end();
    statement(statement);
    edit.tree().resource(statement.get(1));
    return "created clone " + statement.get(1) + " of " + statement.get(2);
  }

  private String unclone() throws EditException {
    String id = words.next("the clone or its resource");
    Element resource = edit.tree().resource(id);
    Element clone = resource.is("clone") ? resource : ConfigurationTree.enclosingClone(resource);
    if (clone == null) {
      throw new EditException("'" + id + "' is not part of a clone");
    }
    edit.delete(clone.id());
    return "removed clone " + clone.id();
  }

  private String update() throws EditException {
    String id = words.next("the id");
    Element resource = edit.tree().resource(id);
    boolean collective = !resource.is("primitive");
    for (Map.Entry<String, String> pair : words.updates().entrySet()) {
      String name = pair.getKey();
      if (collective) {
        edit.meta(id, LEGACY_NAME_MAP.getOrDefault(name, name), pair.getValue());
      } else {
        edit.parameter(id, name, pair.getValue());
      }
    }
    while (words.has()) {
      if (words.take("meta")) {
        for (Map.Entry<String, String> pair : words.updates().entrySet()) {
          edit.meta(id, pair.getKey(), pair.getValue());
        }
      } else if (words.take("op")) {
        setOperation(resource, words.next("the name of the operation"));
      } else {
        words.end();
      }
    }
    return "updated " + id;
  }

  /** Updates the first operation with the given name and role, or adds one if there is none. */
  private void setOperation(Element resource, String name) throws EditException {
    Map<String, String> updates = words.updates();
    String role = operationRole(updates.get("role"));
    for (Element op : resource.childrenOf("operations", "op")) {
      if (name.equals(op.get("name")) && role.equals(operationRole(op.get("role")))) {
        updates.forEach(op::set);
        return;
      }
    }
    updates.values().removeIf(Objects::isNull);
    addOperation(resource, name, updates);
  }

  private static String operationRole(String role) {
    return role == null ? "Started" : PcsConstraints.role(role);
  }

  private void addOperation(Element resource, String name, Map<String, String> pairs)
      throws EditException {
    if (!resource.is("primitive")) {
      throw new EditException(
          "'" + resource.id() + "' is not a primitive; only primitives have operations");
    }
    String interval = pairs.getOrDefault("interval", "0s");
    String id = edit.tree().unusedId(resource.id() + "-" + name + "-" + interval);
    Element op = resource.getOrCreateChild("operations").add("op", id);
    op.set("name", name).set("interval", interval);
    pairs.forEach(op::set);
  }

  private String operation() throws EditException {
    String verb = words.verb("add", "remove", "delete", "defaults");
    if (verb.equals("defaults")) {
      return new PcsDefaults(edit, words, "op_defaults").execute();
    }
    String id = words.next("the resource, or the id of the operation");
    Element known = edit.tree().find(id);
    if (!verb.equals("add") && known != null && known.is("op")) {
      known.detach();
      return "deleted " + id;
    }
    Element resource = edit.tree().resource(id);
    String name = words.next("the name of the operation");
    Map<String, String> pairs = words.pairs();
    words.end();
    if (verb.equals("add")) {
      addOperation(resource, name, pairs);
      return "set operation " + name + " " + pairs + " on " + resource.id();
    }
    Element operations = resource.getOrCreateChild("operations");
    int before = operations.children().size();
    operations.removeChildren(
        op ->
            name.equals(op.get("name"))
                && pairs.entrySet().stream()
                    .allMatch(pair -> pair.getValue().equals(op.get(pair.getKey()))));
    if (operations.children().size() == before) {
      throw EditException.notFound(
          "resource '" + resource.id() + "' has no operation '" + name + "' with " + pairs);
    }
    return "removed operation " + name + " from " + resource.id();
  }

  /** Deletes resources and all their children. */
  private String delete(List<String> ids) throws EditException {
    if (ids.isEmpty()) {
      throw new EditException("the id to delete is missing");
    }
    for (String id : ids) {
      for (String inner : primitives(edit.tree().resource(id))) {
        edit.delete(inner); // Deleting the last member also deletes its group or clone.
      }
    }
    return "deleted " + String.join(", ", ids);
  }

  private static List<String> primitives(Element resource) {
    if (resource.is("primitive") || resource.is("bundle")) {
      return List.of(resource.id());
    }
    return ConfigurationTree.members(resource).stream()
        .flatMap(member -> primitives(member).stream())
        .toList();
  }

  private String group() throws EditException {
    String verb = words.verb("add", "remove", "delete");
    String group = words.next("the group");
    List<String> members = words.rest();
    PcsGroups groups = new PcsGroups(edit, words);
    return verb.equals("add")
        ? groups.putInto(group, members)
        : groups.removeFromGroup(group, members);
  }
}
