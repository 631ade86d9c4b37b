package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Implements the {@code pcs resource …} and {@code pcs stonith …} commands that change the
 * configuration.
 */
final class PcsResources {
  /** The interval of the default monitor added to a new resource that does not specify one. */
  private static final String MONITOR = "10s";

  private static final String DEVICE_MONITOR_INTERVAL = "60s";

  /** Maps names used before Pacemaker 2.1 to their current names. */
  private static final Map<String, String> LEGACY_NAME_MAP =
      Map.of("master-max", "promoted-max", "master-node-max", "promoted-node-max");

  private final ConfigurationEdit edit;
  private final PcsArguments words;
  private final boolean devices;

  PcsResources(ConfigurationEdit edit, PcsArguments words, boolean devices) {
    this.edit = edit;
    this.words = words;
    this.devices = devices;
  }

  String execute() throws EditException {
    String verb = words.next("the subcommand");
    switch (verb) {
      case "create" -> {
        return create();
      }
      case "update" -> {
        return update();
      }
      case "delete", "remove" -> {
        return delete(words.rest());
      }
      case "clone", "promotable", "master" -> {
        return copies(verb);
      }
      case "unclone" -> {
        return unclone();
      }
      case "group" -> {
        return group();
      }
      case "bundle" -> {
        return new PcsBundles(edit, words).execute();
      }
      case "ungroup" -> {
        return new PcsGroups(edit, words).removeFromGroup(words.next("the group"), words.rest());
      }
      case "op" -> {
        return operation();
      }
      case "defaults" -> {
        return new PcsDefaults(edit, words, "rsc_defaults").execute();
      }
      case "level" -> {
        return new PcsFencingLevels(edit, words).execute();
      }
      default ->
          throw new EditException(
              "[" + verb + "] is not a configuration subcommand; see 'rulemaker resource --help'");
    }
  }

  private void statement(List<String> statement) throws EditException {
    new CrmshLoader(edit.result(), false).statement(statement);
  }

  private String create() throws EditException {
    String id = words.next("the id");
    String agent = words.next("the agent, such as ocf:heartbeat:IPaddr2,");
    List<String> primitive = new ArrayList<>(List.of("primitive", id));
    primitive.add(devices && !agent.contains(":") ? "stonith:" + agent : agent);
    words.take("params"); // crmsh syntax, also found in old pcs documentation
    addPairs(primitive, "params", words.pairs());
    List<String> copies = List.of();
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
        groups.parsePosition(words);
      } else if (words.take("bundle")) {
        bundle = words.next("the bundle");
      } else if (isCloneKeyword(words.peek())) {
        copies = buildCloneStatement(words.next("clone"), id);
      } else {
        words.end();
      }
    }
    if (!monitored) {
      primitive.addAll(
          List.of("op", "monitor", "interval=" + (devices ? DEVICE_MONITOR_INTERVAL : MONITOR)));
    }
    statement(primitive);
    if (words.option("--disabled") != null) {
      edit.meta(id, "target-role", "Stopped");
    }
    for (String option : List.of("--clone", "--master", "--promotable")) {
      copies = words.option(option) == null ? copies : buildCloneStatement(option.substring(2), id);
    }
    if (!copies.isEmpty()) {
      statement(copies);
    }
    if (group != null) {
      groups.putInto(group, List.of(id));
    }
    if (bundle != null) {
      PcsBundles.fill(edit, bundle, id);
    }
    edit.tree().resource(id); // checks that the resource exists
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

  /** Builds the statement that clones a resource from the remaining arguments. */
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

  /**
   * Executes {@code clone R [ID] [meta] [K=V…]}, {@code promotable R …} or {@code master [ID] R
   * [K=V…]}.
   */
  private String copies(String verb) throws EditException {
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
      throw new EditException("[" + id + "] is not part of a clone");
    }
    edit.delete(clone.id());
    return "removed clone " + clone.id();
  }

  private String update() throws EditException {
    String id = words.next("the id");
    Element resource = edit.tree().resource(id);
    boolean collective = !resource.is("primitive");
    for (Map.Entry<String, String> pair : words.pairs().entrySet()) {
      if (collective) {
        edit.meta(
            id,
            LEGACY_NAME_MAP.getOrDefault(pair.getKey(), pair.getKey()),
            orNull(pair.getValue()));
      } else {
        edit.parameter(id, pair.getKey(), orNull(pair.getValue()));
      }
    }
    while (words.has()) {
      if (words.take("meta")) {
        for (Map.Entry<String, String> pair : words.pairs().entrySet()) {
          edit.meta(id, pair.getKey(), orNull(pair.getValue()));
        }
      } else if (words.take("op")) {
        String name = words.next("the name of the operation");
        setOperation(resource, name, words.pairs());
      } else {
        words.end();
      }
    }
    return "updated " + id;
  }

  private static String orNull(String value) {
    return value.isEmpty() ? null : value;
  }

  /** Updates the first operation with the given name, or adds one if there is none. */
  private void setOperation(Element resource, String name, Map<String, String> pairs)
      throws EditException {
    for (Element op : resource.getOrCreateChild("operations").children("op")) {
      if (name.equals(op.get("name"))) {
        pairs.forEach((key, value) -> op.set(key, orNull(value)));
        return;
      }
    }
    addOperation(resource, name, pairs);
  }

  private void addOperation(Element resource, String name, Map<String, String> pairs)
      throws EditException {
    if (!resource.is("primitive")) {
      throw new EditException(
          "[" + resource.id() + "] is not a primitive; only primitives have operations");
    }
    String interval = pairs.getOrDefault("interval", "0s");
    Element op =
        new Element("op")
            .set("id", edit.tree().unusedId(resource.id() + "-" + name + "-" + interval))
            .set("name", name)
            .set("interval", interval);
    pairs.forEach(op::set);
    resource.getOrCreateChild("operations").add(op);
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
      throw new EditException(
          EditException.Kind.NO_SUCH_THING,
          "resource [" + resource.id() + "] has no operation [" + name + "] with " + pairs);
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
        edit.delete(inner); // a collective is deleted with its last member
      }
    }
    return "deleted " + String.join(", ", ids);
  }

  private static List<String> primitives(Element resource) {
    List<String> ids = new ArrayList<>();
    if (resource.is("primitive") || resource.is("bundle")) {
      ids.add(resource.id());
    } else {
      resource.children().stream()
          .filter(ConfigurationTree::isResource)
          .forEach(child -> ids.addAll(primitives(child)));
    }
    return ids;
  }

  private String group() throws EditException {
    String verb = words.next("add, remove or delete");
    String group = words.next("the group");
    List<String> members = words.rest();
    return switch (verb) {
      case "add" -> new PcsGroups(edit, words).putInto(group, members);
      case "remove" -> new PcsGroups(edit, words).removeFromGroup(group, members);
      case "delete" -> delete(List.of(group));
      default ->
          throw new EditException(
              "unknown subcommand [" + verb + "]; expected add, remove or delete");
    };
  }
}
