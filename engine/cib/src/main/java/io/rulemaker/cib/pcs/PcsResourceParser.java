package io.rulemaker.cib.pcs;

import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Parses resources from the output of {@code pcs resource config}. */
record PcsResourceParser(ConfigurationEdit edit) {

  /** Creates a resource and all its children, and returns its ID. */
  String read(IndentedLine line) throws EditException {
    String id = line.label().split("\\s", 2)[0];
    switch (line.heading()) {
      case "Resource" -> primitive(id, line, List.of());
      case "Group" -> {
        List<String> words = new ArrayList<>(List.of("resource", "group", "add", id));
        words.addAll(members(line));
        PcsChange.apply(edit, words);
        meta(id, line);
      }
      case "Clone", "Master" -> {
        List<String> words = new ArrayList<>(List.of("resource"));
        words.add(line.heading().equals("Master") ? "promotable" : "clone");
        words.addAll(members(line));
        words.addAll(List.of(id, "meta"));
        PcsChange.apply(edit, PcsConfigParser.words(words, metaOf(line)));
      }
      case "Bundle" -> bundle(id, line);
      default ->
          throw new EditException("'" + line.text() + "' is not a resource in 'pcs config' format")
              .atLine(line.number());
    }
    return id;
  }

  private List<String> members(IndentedLine line) throws EditException {
    List<String> members = new ArrayList<>();
    for (IndentedLine child : line.below()) {
      if (child.heading().equals("Resource") || child.heading().equals("Group")) {
        members.add(read(child));
      }
    }
    return members;
  }

  private static Map<String, String> block(IndentedLine line, String... headings) {
    IndentedLine block = line.child(headings);
    return block == null ? Map.of() : block.pairs();
  }

  private static Map<String, String> metaOf(IndentedLine line) {
    return block(line, "Meta Attrs", "Meta Attributes");
  }

  private void meta(String id, IndentedLine line) throws EditException {
    Map<String, String> pairs = metaOf(line);
    if (!pairs.isEmpty()) {
      PcsChange.apply(
          edit, PcsConfigParser.words(List.of("resource", "update", id, "meta"), pairs));
    }
  }

  private void primitive(String id, IndentedLine line, List<String> extraWords)
      throws EditException {
    Map<String, String> agent =
        IndentedLine.pairs(line.text().replaceFirst("^[^(]*\\(", "").replace(")", ""));
    String provider = agent.containsKey("provider") ? agent.get("provider") + ":" : "";
    String name = agent.get("class") + ":" + provider + agent.get("type");
    List<String> words =
        PcsConfigParser.words(
            List.of("resource", "create", id, name, "--no-default-ops"), block(line, "Attributes"));
    Map<String, String> meta = metaOf(line);
    if (!meta.isEmpty()) {
      words.add("meta");
      words = PcsConfigParser.words(words, meta);
    }
    IndentedLine operations = line.child("Operations");
    if (operations != null) {
      words.addAll(operations(operations));
    }
    words.addAll(extraWords);
    PcsChange.apply(edit, words);
    for (Map.Entry<String, String> pair : block(line, "Utilization").entrySet()) {
      edit.utilization(id, pair.getKey(), pair.getValue());
    }
  }

  /**
   * Parses operations in either format: {@code Operations: monitor interval=30s (ID)} with further
   * operations on the following lines, or {@code monitor: ID} with its values on the lines below.
   */
  private static List<String> operations(IndentedLine block) {
    List<String> words = new ArrayList<>();
    if (!block.rest().isEmpty()) {
      words.addAll(operation(block.rest()));
    }
    for (IndentedLine line : block.below()) {
      if (line.below().isEmpty()) {
        words.addAll(operation(line.text()));
      } else {
        words.addAll(PcsConfigParser.words(List.of("op", line.heading()), line.pairs()));
      }
    }
    return words;
  }

  private static List<String> operation(String text) {
    String plain = text.replaceFirst("\\s*\\([^)]*\\)\\s*$", "");
    String name = plain.split("[\\s:]", 2)[0];
    return PcsConfigParser.words(List.of("op", name), IndentedLine.pairs(plain));
  }

  private void bundle(String id, IndentedLine line) throws EditException {
    List<String> words = new ArrayList<>(List.of("resource", "bundle", "create", id));
    for (IndentedLine part : line.below()) {
      switch (part.heading()) {
        case "Docker", "Podman", "Rkt" -> {
          words.addAll(List.of("container", part.heading().toLowerCase(java.util.Locale.ROOT)));
          words = PcsConfigParser.words(words, part.pairs());
        }
        case "Network" -> {
          words.add("network");
          words = PcsConfigParser.words(words, part.pairs());
        }
        case "Port Mapping", "Storage Mapping" -> {
          for (IndentedLine mapping : part.below()) {
            words.add(part.heading().equals("Port Mapping") ? "port-map" : "storage-map");
            String withoutId = mapping.text().replaceFirst(" \\(.*", "");
            words = PcsConfigParser.words(words, IndentedLine.pairs(withoutId));
          }
        }
        default -> {}
      }
    }
    PcsChange.apply(edit, words);
    meta(id, line);
    IndentedLine inner = line.child("Resource");
    if (inner != null) {
      String resource = inner.label().split("\\s", 2)[0];
      primitive(resource, inner, List.of("bundle", id));
    }
  }
}
