package io.rulemaker.scenarios;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.common.yaml.YamlCopy;
import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.common.yaml.YamlFile;
import io.rulemaker.simulator.CibQueries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Replaces each step that has {@code for-each} with one copy for each node or resource. */
@NullMarked
public final class RepeatedSteps {
  private static final String FOR_EACH = "for-each";
  private static final String STEPS = "steps";
  private static final List<String> KINDS = List.of("node", "resource");

  /** Matches {@code $$}, {@code $name} and the name in braces, but not the keywords of crmsh. */
  private static final Pattern VARIABLE =
      Pattern.compile("\\$(?:\\$|(?!(?:id|id-ref|role)=)([A-Za-z_]\\w*)|\\{(\\w+)})");

  private static final int MAX_STEPS = 20_000;

  private final Path file;
  private final YamlFile yaml;
  private final JsonNode document;
  private final List<YamlCopy> steps = new ArrayList<>();
  private @Nullable Element cib;

  private RepeatedSteps(Path file, YamlFile yaml, JsonNode document) {
    this.file = file;
    this.yaml = yaml;
    this.document = document;
  }

  /** Returns the document of a scenario file with only plain steps. */
  public static YamlFile expand(Path file, YamlFile yaml) throws YamlException {
    JsonNode document = yaml.tree();
    if (document.path(STEPS).findValue(FOR_EACH) == null) {
      return yaml;
    }
    RepeatedSteps expansion = new RepeatedSteps(file, yaml, document);
    expansion.addAll("/" + STEPS, Map.of());
    return yaml.withList(STEPS, expansion.steps);
  }

  private void addAll(String list, Map<String, String> bound) throws YamlException {
    if (!document.at(list).isArray() || document.at(list).isEmpty()) {
      throw yaml.invalid(list, "must be a list of steps");
    }
    for (int i = 0; i < document.at(list).size(); i++) {
      String at = list + "/" + i;
      JsonNode step = document.at(at);
      boolean block = step.has(FOR_EACH) && step.has(STEPS);
      if (block && step.size() > 2) {
        throw yaml.error(
            at, "only 'for-each' can be beside 'steps'; move the other keys into a step");
      }
      for (Map<String, String> names : repetitions(at, bound)) {
        if (block) {
          addAll(at + "/" + STEPS, names);
        } else {
          requireBound(at, step, names);
          steps.add(new YamlCopy(at, Set.of(FOR_EACH), text -> substitute(text, names)));
          requireFew(steps.size(), at);
        }
      }
    }
  }

  private void requireFew(long count, String at) throws YamlException {
    if (count > MAX_STEPS) {
      throw yaml.error(at, "the scenario has more than " + MAX_STEPS + " steps; list fewer names");
    }
  }

  /** Rejects an unknown variable in a repeated step, which would be taken as literal text. */
  private void requireBound(String at, JsonNode value, Map<String, String> names)
      throws YamlException {
    if (names.isEmpty()) {
      return;
    }
    requireBound(at, value.asText(), names);
    for (Map.Entry<String, JsonNode> entry : value.properties()) {
      String child = at + JsonPointer.empty().appendProperty(entry.getKey());
      requireBound(child, entry.getKey(), names);
      requireBound(child, entry.getValue(), names);
    }
    for (int i = 0; value.isArray() && i < value.size(); i++) {
      requireBound(at + "/" + i, value.get(i), names);
    }
  }

  private void requireBound(String at, String text, Map<String, String> names)
      throws YamlException {
    for (MatchResult match : VARIABLE.matcher(text).results().toList()) {
      if (!match.group().equals("$$") && !names.containsKey(variable(match))) {
        List<String> known = names.keySet().stream().map(name -> "$" + name).toList();
        throw yaml.error(
            at,
            YamlFile.unknown("variable", "$" + variable(match), known) + ", or $$ for a literal $");
      }
    }
  }

  private static String variable(MatchResult match) {
    return match.group(1) == null ? match.group(2) : match.group(1);
  }

  private static String substitute(String text, Map<String, String> names) {
    return names.isEmpty()
        ? text
        : VARIABLE
            .matcher(text)
            .replaceAll(
                match ->
                    Matcher.quoteReplacement(
                        match.group().equals("$$")
                            ? "$"
                            : names.getOrDefault(variable(match), match.group())));
  }

  /** Returns the values of the variables in each repetition of a step. */
  private List<Map<String, String>> repetitions(String step, Map<String, String> bound)
      throws YamlException {
    String at = step + "/" + FOR_EACH;
    JsonNode written = document.at(at);
    List<Map<String, String>> all = List.of(bound);
    if (written.isMissingNode()) {
      return all;
    }
    List<String> kinds =
        written.isTextual()
            ? List.of(written.asText())
            : written.propertyStream().map(Map.Entry::getKey).toList();
    if (kinds.isEmpty() || !KINDS.containsAll(kinds)) {
      throw yaml.invalid(at, "must be 'node', 'resource', or a mapping such as {node: [n1, n2]}");
    }
    for (String kind : kinds) {
      List<String> listed = names(at, kind, written.path(kind));
      for (String name : listed) {
        requireBound(at, name, bound);
      }
      List<String> names = listed.stream().map(name -> substitute(name, bound)).toList();
      requireFew((long) all.size() * names.size(), at);
      all =
          all.stream()
              .flatMap(outer -> names.stream().map(name -> with(outer, kind, name)))
              .toList();
    }
    return all;
  }

  private static Map<String, String> with(Map<String, String> bound, String kind, String name) {
    Map<String, String> more = new HashMap<>(bound);
    more.put(kind, name);
    return more;
  }

  private List<String> names(String at, String kind, JsonNode written) throws YamlException {
    List<String> names;
    if (written.isMissingNode() || written.asText().equals("all")) {
      names = kind.equals("node") ? CibQueries.members(cib()) : primitives(cib());
    } else {
      List<JsonNode> items = written.isArray() ? written.valueStream().toList() : List.of(written);
      names = items.stream().map(item -> item.isTextual() ? item.asText() : "").toList();
    }
    if (names.isEmpty() || names.contains("")) {
      throw yaml.invalid(at, "selects no " + kind + "; specify 'all' or a list of names");
    }
    return names;
  }

  private static List<String> primitives(Element cib) {
    return CibQueries.section(cib, "resources").descendants("primitive").stream()
        .filter(each -> !CibQueries.isFenceDevice(each))
        .map(Element::id)
        .toList();
  }

  private Element cib() throws YamlException {
    if (cib == null) {
      // Binding the scenario without its steps checks that it may read the cluster file.
      Scenario scenario = ScenarioReader.bind(file, yaml.withList(STEPS, List.of()));
      try {
        cib =
            scenario.cluster() == null
                ? ClusterReader.read(Path.of(scenario.clusterName()), Status.NONE)
                : ClusterReader.parse(scenario.cluster(), scenario.clusterName(), Status.NONE);
      } catch (CibException e) {
        throw new YamlException(e.getMessage(), e);
      }
    }
    return cib;
  }
}
