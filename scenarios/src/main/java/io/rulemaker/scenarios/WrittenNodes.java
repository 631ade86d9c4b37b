package io.rulemaker.scenarios;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.rulemaker.scenarios.Expectation.Counted;
import io.rulemaker.scenarios.Expectation.OnNodes;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The nodes of an expectation, as written in the YAML file: a list, or {@code {one-of, count}}.
 *
 * @param count the expected number of instances among the nodes; null if the nodes are exact
 */
@JsonDeserialize(using = WrittenNodes.Reader.class)
record WrittenNodes(List<String> nodes, Integer count) {
  private record Choice(List<String> oneOf, Integer count) {}

  /** Returns the expectation, given a function that creates it for an exact set of nodes. */
  Expectation toExpectation(Function<Set<String>, OnNodes> exact) {
    OnNodes expectation = exact.apply(new TreeSet<>(nodes));
    return count == null ? expectation : new Counted(expectation, count);
  }

  /** Reads either form. */
  static final class Reader extends JsonDeserializer<WrittenNodes> {
    @Override
    public WrittenNodes deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      if (!parser.isExpectedStartObjectToken()) {
        List<String> nodes = parser.readValueAs(new TypeReference<List<String>>() {});
        if (nodes.stream().anyMatch(Objects::isNull)) {
          throw JsonMappingException.from(parser, "a name in the list is empty");
        }
        return new WrittenNodes(nodes, null);
      }
      Choice choice = parser.readValueAs(Choice.class);
      if (choice.count == null ? choice.oneOf.isEmpty() : choice.count < 1) {
        throw JsonMappingException.from(
            parser, "specify nodes in 'one-of', a 'count' of at least 1, or [] for no node");
      }
      return new WrittenNodes(choice.oneOf, Objects.requireNonNullElse(choice.count, 1));
    }

    @Override
    public WrittenNodes getNullValue(DeserializationContext context) {
      return new WrittenNodes(List.of(), null);
    }
  }
}
