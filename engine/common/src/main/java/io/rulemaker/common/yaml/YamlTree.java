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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A YAML document whose scalars are kept as text, so that a value such as {@code 1.10} is written
 * as it was read. It is written in the layout of a handwritten scenario, which mixes block and flow
 * style; Jackson's generator supports only block style.
 */
@JsonDeserialize(using = YamlTree.Reader.class)
public record YamlTree(JsonNode root) {
  private static final Pattern PLAIN =
      Pattern.compile("(?!(?i:null)$)-?\\w([\\w./=() -]*[\\w./)])?");
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}&&[^\n\t]]");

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
    StringBuilder out = new StringBuilder();
    for (Map.Entry<String, JsonNode> entry : root.properties()) {
      JsonNode value = entry.getValue();
      if (value.isObject() && !value.isEmpty()) {
        out.append(entry.getKey()).append(":\n").append(block(value, "  "));
      } else if (value.isArray() && value.path(0).isObject()) {
        out.append(entry.getKey()).append(":\n");
        value.forEach(item -> out.append("  - ").append(block(item, "    ").substring(4)));
      } else {
        out.append(line(entry, ""));
      }
    }
    return out.toString();
  }

  /** Formats the entries of a mapping, each on its own line. */
  public static String block(JsonNode mapping, String indent) {
    StringBuilder out = new StringBuilder();
    mapping.properties().forEach(entry -> out.append(line(entry, indent)));
    return out.toString();
  }

  private static String line(Map.Entry<String, JsonNode> entry, String indent) {
    String start = indent + scalar(entry.getKey()) + ": ";
    String text = entry.getValue().asText().replace("\r\n", "\n");
    if (!text.contains("\n") || UNPRINTABLE.matcher(text).find()) {
      return start + flow(entry.getValue()) + "\n";
    }
    // The indentation indicator in "|2" keeps YAML from stripping leading white space.
    StringBuilder out = new StringBuilder(start);
    out.append(Character.isWhitespace(text.charAt(0)) ? "|2\n" : "|\n");
    text.lines().forEach(row -> out.append(row.isEmpty() ? "" : indent + "  " + row).append('\n'));
    return out.toString();
  }

  private static String flow(JsonNode value) {
    List<String> parts = new ArrayList<>();
    if (value.isObject()) {
      value.properties().forEach(e -> parts.add(scalar(e.getKey()) + ": " + flow(e.getValue())));
      return "{" + String.join(", ", parts) + "}";
    }
    if (value.isArray()) {
      value.forEach(item -> parts.add(flow(item)));
      return "[" + String.join(", ", parts) + "]";
    }
    return value.isNull() ? "null" : scalar(value.asText());
  }

  private static String scalar(String text) {
    return PLAIN.matcher(text).matches()
        ? text
        : JsonNodeFactory.instance.textNode(text).toString();
  }
}
