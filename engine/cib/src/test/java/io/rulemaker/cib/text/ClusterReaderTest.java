package io.rulemaker.cib.text;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader.Status;
import org.junit.jupiter.api.Test;

class ClusterReaderTest {
  @Test
  void rejectsOversizedTextInsteadOfTruncatingIt() {
    String comments = ("#" + "x".repeat(1022) + "\n").repeat(16 << 10);
    String text = "primitive a Dummy\n" + comments + "primitive b Dummy\n";
    CibException error =
        assertThrows(CibException.class, () -> ClusterReader.parse(text, "big", Status.NONE));
    assertTrue(error.getMessage().contains("16 MiB"), error.getMessage());
  }
}
