package io.rulemaker.admin.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class TextDifferenceTest {
  @Test
  void printsChangeWithThreeLinesOfContext() {
    assertEquals(
        "--- old\n+++ new\n@@ -2,5 +2,5 @@\n b\n c\n d\n-e\n+E\n f",
        TextDifference.between("old", "a\nb\nc\nd\ne\nf\n", "new", "a\nb\nc\nd\nE\nf\n"));
  }

  @Test
  void printsNewFileAsAddedLines() {
    String diff = TextDifference.between("old", "", "new", "a\nb\n");
    assertEquals(" +1,2 @@\n+a\n+b", diff.substring(diff.indexOf(" +1")));
  }

  @Test
  void printsNothingForEqualTexts() {
    assertEquals("", TextDifference.between("old", "a\n", "new", "a\n"));
  }
}
