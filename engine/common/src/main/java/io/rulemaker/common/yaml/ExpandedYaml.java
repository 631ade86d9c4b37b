package io.rulemaker.common.yaml;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.ObjectCodec;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A YAML document in which each alias is replaced by its value. Jackson reads this instead of the
 * text, because its own parser returns the name of an alias.
 */
@NullMarked
final class ExpandedYaml {
  /** The size at which expansion stops. A value counts as its characters and its depth. */
  private static final int MAX_SIZE = 4 * YamlSyntax.MAX_CHARACTERS;

  private final String name;
  private final List<Event> events = new ArrayList<>();
  private final Map<String, Integer> lines = new HashMap<>();
  private final Map<String, Node> values = new HashMap<>();
  private final Set<Node> open = Collections.newSetFromMap(new IdentityHashMap<>());
  private long size;

  ExpandedYaml(String name, Node document) throws YamlException {
    this.name = name;
    add(document, "");
  }

  /** Returns the document with the given list as the value of a top-level key. */
  ExpandedYaml withList(String key, List<YamlCopy> items) throws YamlException {
    List<Node> copies = items.stream().map(item -> item.of(value(item.pointer()))).toList();
    MappingNode root = (MappingNode) value("");
    List<NodeTuple> entries =
        root.getValue().stream()
            .map(
                entry ->
                    ((ScalarNode) entry.getKeyNode()).getValue().equals(key)
                        ? new NodeTuple(
                            entry.getKeyNode(), YamlCopy.withItems(entry.getValueNode(), copies))
                        : entry)
            .toList();
    return new ExpandedYaml(
        name,
        new MappingNode(
            root.getTag(),
            true,
            entries,
            root.getStartMark(),
            root.getEndMark(),
            root.getFlowStyle()));
  }

  private Node value(String pointer) {
    return Objects.requireNonNull(values.get(pointer), pointer);
  }

  /** Returns the line of each key and list item, by its JSON pointer. */
  Map<String, Integer> lines() {
    return lines;
  }

  /** Returns a parser for the document, which optionally reads numbers and booleans as text. */
  JsonParser parser(ObjectCodec codec, boolean asText) throws IOException {
    Iterator<Event> remaining = events.iterator();
    YAMLFactory factory =
        new YAMLFactory() {
          private static final long serialVersionUID = 1L;

          @Override
          protected YAMLParser _createParser(Reader unused, IOContext context) {
            return new YAMLParser(
                context, _parserFeatures, _yamlParserFeatures, _loaderOptions, codec, unused) {
              @Override
              protected JsonToken _decodeScalar(ScalarEvent scalar) throws IOException {
                JsonToken token = super._decodeScalar(scalar);
                return asText && token != JsonToken.VALUE_NULL ? JsonToken.VALUE_STRING : token;
              }

              @Override
              protected @Nullable Event getEvent() {
                return remaining.hasNext() ? remaining.next() : null;
              }
            };
          }
        };
    return factory.createParser(Reader.nullReader());
  }

  private void add(Node node, String pointer) throws YamlException {
    lines.putIfAbsent(pointer, YamlSyntax.line(node));
    values.put(pointer, node);
    size += 1 + open.size() + (node instanceof ScalarNode scalar ? scalar.getValue().length() : 0);
    if (size > MAX_SIZE) {
      throw error(node, "the aliases expand to too many values; use fewer nested aliases");
    } else if (open.size() > YamlSyntax.MAX_DEPTH) {
      throw error(node, YamlSyntax.TOO_DEEP);
    } else if (!open.add(node)) {
      throw error(node, "this value refers to itself through an alias; remove the alias");
    }
    Tag tag = node.getTag();
    if (!tag.equals(YamlSyntax.UNTYPED) && !tag.startsWith(Tag.PREFIX)) {
      throw error(node, "unsupported tag '" + tag + "'; put a value that begins with ! in quotes");
    }
    if (node instanceof ScalarNode scalar) {
      addScalar(scalar);
    } else if (node instanceof SequenceNode list) {
      addList(list, pointer);
    } else if (node instanceof MappingNode mapping) {
      addMapping(mapping, pointer);
    }
    open.remove(node);
  }

  private void addScalar(ScalarNode node) throws YamlException {
    Optional<String> problem =
        node.isPlain() ? YamlSyntax.lookAlike(node.getValue()) : Optional.empty();
    if (problem.isPresent()) {
      throw error(node, problem.get());
    }
    String tag = node.getTag().equals(YamlSyntax.UNTYPED) ? null : node.getTag().getValue();
    events.add(
        new ScalarEvent(
            null,
            tag,
            new ImplicitTuple(node.isPlain(), !node.isPlain()),
            node.getValue(),
            node.getStartMark(),
            node.getEndMark(),
            node.getScalarStyle()));
  }

  private void addList(SequenceNode list, String pointer) throws YamlException {
    events.add(
        new SequenceStartEvent(null, null, true, list.getStartMark(), null, list.getFlowStyle()));
    for (int i = 0; i < list.getValue().size(); i++) {
      add(list.getValue().get(i), pointer + "/" + i);
    }
    events.add(new SequenceEndEvent(list.getEndMark(), null));
  }

  private void addMapping(MappingNode mapping, String pointer) throws YamlException {
    events.add(
        new MappingStartEvent(
            null, null, true, mapping.getStartMark(), null, mapping.getFlowStyle()));
    Set<String> keys = new HashSet<>();
    for (NodeTuple entry : mapping.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        throw error(entry.getKeyNode(), "a key must be a single value; put the text in quotes");

      } else if (!keys.add(key.getValue())) {
        throw error(key, "duplicate key '" + key.getValue() + "'; remove one");
      }
      String child = pointer + JsonPointer.empty().appendProperty(key.getValue());
      add(key, child);
      add(entry.getValueNode(), child);
    }
    events.add(new MappingEndEvent(mapping.getEndMark(), null));
  }

  private YamlException error(Node node, String problem) {
    return YamlException.at(name, YamlSyntax.line(node), problem);
  }
}
