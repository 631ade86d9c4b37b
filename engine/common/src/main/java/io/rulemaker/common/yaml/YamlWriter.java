package io.rulemaker.common.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Writes YAML in the layout of a handwritten scenario, which mixes block and flow style. A value
 * such as {@code 1.10} is written as {@link YamlFile#tree} has read it.
 */
public final class YamlWriter {
  private static final Resolver IMPLIED_TYPES = new Resolver();
  private static final Pattern BARE = Pattern.compile("-?\\w[\\w./=() -]*");

  private YamlWriter() {}

  /** Formats a mapping with one line per key. Mappings and lists in it get one line per entry. */
  public static String document(JsonNode root) {
    return emit(mapping(root, FlowStyle.BLOCK, YamlWriter::section));
  }

  /** Formats the entries of a mapping, each on its own line. */
  public static String block(JsonNode mapping) {
    return emit(entries(mapping));
  }

  private static String emit(Node document) {
    DumperOptions layout = new DumperOptions();
    layout.setSplitLines(false);
    layout.setIndicatorIndent(2);
    layout.setIndentWithIndicator(true);
    layout.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
    StringWriter out = new StringWriter();
    new Yaml(layout).serialize(document, out);
    return out.toString();
  }

  private static Node section(JsonNode value) {
    if (value.isObject()) {
      return entries(value);
    }
    return value.path(0).isObject()
        ? list(value, FlowStyle.BLOCK, YamlWriter::entries)
        : flow(value);
  }

  private static Node entries(JsonNode mapping) {
    return mapping(mapping, FlowStyle.BLOCK, YamlWriter::flow);
  }

  private static Node flow(JsonNode value) {
    if (value.isObject()) {
      return mapping(value, FlowStyle.FLOW, YamlWriter::flow);
    } else if (value.isArray()) {
      return list(value, FlowStyle.FLOW, YamlWriter::flow);
    }
    return value.isNull()
        ? new ScalarNode(Tag.NULL, "null", null, null, ScalarStyle.PLAIN)
        : scalar(value.asText());
  }

  private static Node mapping(JsonNode mapping, FlowStyle style, Function<JsonNode, Node> values) {
    List<NodeTuple> entries =
        mapping.properties().stream()
            .map(each -> new NodeTuple(scalar(each.getKey()), values.apply(each.getValue())))
            .toList();
    return new MappingNode(Tag.MAP, entries, style);
  }

  private static Node list(JsonNode list, FlowStyle style, Function<JsonNode, Node> items) {
    return new SequenceNode(Tag.SEQ, list.valueStream().map(items).toList(), style);
  }

  private static Node scalar(String text) {
    // Numbers and booleans need no quotes, because they are read as text again.
    Tag implied = IMPLIED_TYPES.resolve(NodeId.scalar, text, true);
    if (text.contains("\n")) {
      String lines = text.replace("\r\n", "\n");
      return new ScalarNode(Tag.STR, lines, null, null, ScalarStyle.LITERAL);
    }
    return BARE.matcher(text).matches() && !implied.equals(Tag.NULL)
        ? new ScalarNode(implied, text, null, null, ScalarStyle.PLAIN)
        : new ScalarNode(Tag.STR, text, null, null, ScalarStyle.DOUBLE_QUOTED);
  }
}
