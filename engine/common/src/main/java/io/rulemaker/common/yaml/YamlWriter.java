package io.rulemaker.common.yaml;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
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
 * A YAML document whose scalars are kept as text, so that a value such as {@code 1.10} is written
 * as it was read. It is written in the layout of a handwritten scenario, which mixes block and flow
 * style.
 */
@JsonDeserialize(using = YamlTree.Reader.class)
public record YamlTree(JsonNode root) {
  private static final Resolver IMPLIED_TYPES = new Resolver();
  private static final Pattern BARE = Pattern.compile("-?\\w[\\w./=() -]*");

  /** Reads any YAML value without converting its scalars. */
  static final class Reader extends JsonDeserializer<YamlTree> {
    @Override
    public YamlTree deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return new YamlTree(read(parser));
    }

    private static JsonNode read(JsonParser parser) throws IOException {
      JsonNodeFactory nodes = JsonNodeFactory.instance;
      if (parser.hasToken(JsonToken.START_OBJECT)) {
        ObjectNode mapping = nodes.objectNode();
        for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
          parser.nextToken();
          mapping.set(key, read(parser));
        }
        return mapping;
      }
      if (parser.hasToken(JsonToken.START_ARRAY)) {
        ArrayNode list = nodes.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          list.add(read(parser));
        }
        return list;
      }
      return parser.hasToken(JsonToken.VALUE_NULL)
          ? nodes.nullNode()
          : nodes.textNode(parser.getText());
    }
  }

  /** Formats a mapping with one line per key. Mappings and lists in it get one line per entry. */
  public String text() {
    return emit(mapping(root, FlowStyle.BLOCK, YamlTree::section));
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
    return value.path(0).isObject() ? list(value, FlowStyle.BLOCK, YamlTree::entries) : flow(value);
  }

  private static Node entries(JsonNode mapping) {
    return mapping(mapping, FlowStyle.BLOCK, YamlTree::flow);
  }

  private static Node flow(JsonNode value) {
    if (value.isObject()) {
      return mapping(value, FlowStyle.FLOW, YamlTree::flow);
    } else if (value.isArray()) {
      return list(value, FlowStyle.FLOW, YamlTree::flow);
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
