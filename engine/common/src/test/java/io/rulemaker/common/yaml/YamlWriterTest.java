package io.rulemaker.common.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a saved scenario has the values that the search used. */
class YamlWriterTest {

  @Test
  void readsBackEveryValueUnchanged() throws YamlException {
    for (String value :
        List.of(
            "1.10",
            "on",
            "null",
            "",
            "-1",
            "a, b",
            "a: b",
            "a #b",
            "[a]",
            "é\"",
            " a",
            "a\n\n\tb\n",
            "  indented\nless\n",
            "\nlate\n",
            "bell\u0007\nb")) {
      ObjectNode document = JsonNodeFactory.instance.objectNode().put("cluster", value);
      document.putObject("inline-policies").put("a b.drl", value);
      ObjectNode step = document.putArray("steps").addObject().put("configure", value);
      step.putObject("attribute").putArray("value").add(value);

      String text = YamlWriter.document(document);

      assertEquals(document, new YamlFile("s.yaml", text).tree(), text);
    }
  }
}
