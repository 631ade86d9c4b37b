package io.rulemaker.common.yaml;

import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A changed copy of a value in a {@link YamlFile}. Errors in it cite the lines of the original.
 *
 * @param pointer the position of the original
 * @param omittedKeys the keys to remove, if the value is a mapping
 * @param texts changes each key and scalar
 */
@NullMarked
public record YamlCopy(String pointer, Set<String> omittedKeys, UnaryOperator<String> texts) {
  Node of(Node original) {
    return copy(original, omittedKeys);
  }

  private Node copy(Node node, Set<String> omitted) {
    if (node instanceof ScalarNode scalar) {
      return new ScalarNode(
          node.getTag(),
          texts.apply(scalar.getValue()),
          node.getStartMark(),
          node.getEndMark(),
          scalar.getScalarStyle());
    } else if (node instanceof SequenceNode list) {
      return withItems(list, list.getValue().stream().map(item -> copy(item, Set.of())).toList());
    }
    MappingNode mapping = (MappingNode) node;
    List<NodeTuple> entries =
        mapping.getValue().stream()
            .filter(entry -> !omitted.contains(((ScalarNode) entry.getKeyNode()).getValue()))
            .map(
                entry ->
                    new NodeTuple(
                        copy(entry.getKeyNode(), Set.of()), copy(entry.getValueNode(), Set.of())))
            .toList();
    return new MappingNode(
        node.getTag(),
        true,
        entries,
        node.getStartMark(),
        node.getEndMark(),
        mapping.getFlowStyle());
  }

  /** Returns a list with other items, in the place of a node. */
  static Node withItems(Node place, List<Node> items) {
    return new SequenceNode(
        Tag.SEQ, true, items, place.getStartMark(), place.getEndMark(), FlowStyle.BLOCK);
  }
}
