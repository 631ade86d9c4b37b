package io.rulemaker.common.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that YAML gives the values that its author means, or an error that names the cause. */
class YamlFileTest {
  private record Item(String name, List<String> nodes, Map<String, String> set, Duration time) {}

  private static List<Item> items(String text) throws YamlException {
    return List.of(new YamlFile("a.yaml", text).bind(Item[].class));
  }

  private static void assertRejected(String text, String cause) {
    String message = assertThrows(YamlException.class, () -> items(text)).getMessage();
    assertTrue(message.startsWith("a.yaml:") && message.contains(cause), message);
  }

  @Test
  void aliasStandsForItsValue() throws YamlException {
    assertEquals(
        items("[{name: 1.10, nodes: [a, b]}, {nodes: [a, b], set: {1.10: 1.10}}]"),
        items("[{name: &v 1.10, nodes: &n [a, b]}, {nodes: *n, set: {*v : *v}}]"));
  }

  @Test
  void mergeKeyAddsOnlyMissingKeys() throws YamlException {
    assertEquals(
        items("[{name: a, time: 1s}, {name: b, nodes: n}, {name: b, time: 2s, nodes: n}]"),
        items("[&a {name: a, time: 1s}, &b {name: b, nodes: n}, {<<: [*b, *a], time: 2s}]"));
    assertRejected("[&a {name: a}, {<<: *a, time: 1s, time: 2s}]", "duplicate key 'time'");
  }

  @Test
  void commonAliasMayBeUsedOften() throws YamlException {
    assertEquals(201, items("- &a {name: a}\n" + "- *a\n".repeat(200)).size());
  }

  @Test
  void limitsAreNamed() {
    StringBuilder bomb = new StringBuilder("- &a0 [x, x]\n");
    for (int i = 1; i < 40; i++) {
      bomb.append("- &a%d [*a%d, *a%<d]\n".formatted(i, i - 1));
    }
    assertRejected(bomb.toString(), "aliases expand");
    assertRejected("&a [*a]", "refers to itself");
    assertRejected("[".repeat(2000) + "]".repeat(2000), "nested deeper than");
    assertRejected("- name: a\n".repeat(400_000), "split it");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "- name:\u00a0a|NO-BREAK SPACE",
        "- time: 1s\\n  name:\u00a0a\\n  nodes: n|:2: unexpected character U+00A0",
        "- nodes: [a,\u00a0b]|NO-BREAK SPACE",
        "- name: a\u200b|ZERO WIDTH SPACE",
        "- name: “85”|QUOTATION MARK",
        "- name: –5|EN DASH",
        "```yaml\\n- name: a\\n```|Markdown",
        "- name: !secret a|tag",
        "- name: *a|alias",
        "- <<: a|merg",
        "- &a {<<: *a}|itself"
      })
  void causeIsNamed(String text, String cause) {
    assertRejected(text.replace("\\n", "\n"), cause);
  }

  @Test
  void proseKeepsItsTypography() throws YamlException {
    String title = "“web” moves – 5\u00a0s later, to “n2”";
    assertEquals(title, items("- name: " + title).get(0).name());
  }

  @ParameterizedTest
  @CsvSource({
    "1d,P1D",
    "60 days,P60D",
    "1h30m,PT90M",
    "2w,P14D",
    "1.5,PT1.5S",
    "5Min,PT5M",
    "P90D,P90D"
  })
  void durationHasItsUsualMeaning(String written, Duration meant) throws YamlException {
    assertEquals(meant, items("- time: " + written).get(0).time());
  }

  @ParameterizedTest
  @ValueSource(strings = {"5month", "1h30", "-1s", "99999999999999999999d"})
  void ambiguousDurationIsRejected(String written) {
    assertRejected("- time: " + written, "must be a duration");
  }
}
