package io.rulemaker.analysis.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the layout of nested lists (SO-2). */
class OutlineWriterTest {
  @Test
  void indentsListItemsButNotNotes() {
    List<String> lines = new ArrayList<>();
    OutlineWriter out = new OutlineWriter(lines::add);
    out.note("note");
    out.begin("Status");
    out.begin("Nodes");
    out.item("Online", "[ n1 ]");
    out.end();
    out.spacer();
    out.item("text");
    assertEquals(
        List.of("note", "Status:", "  * Nodes:", "    * Online: [ n1 ]", "", "  * text"), lines);
  }
}
