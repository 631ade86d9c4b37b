package io.rulemaker.admin.common;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.Patch;
import java.util.List;

/** Compares two texts line by line. */
public final class TextDifference {
  private static final int CONTEXT_LINES = 3;

  private TextDifference() {}

  /** Returns the unified diff of two texts, or an empty string if their lines are equal. */
  public static String between(String oldLabel, String oldText, String newLabel, String newText) {
    List<String> oldLines = oldText.lines().toList();
    Patch<String> patch = DiffUtils.diff(oldLines, newText.lines().toList());
    return String.join(
        "\n",
        UnifiedDiffUtils.generateUnifiedDiff(oldLabel, newLabel, oldLines, patch, CONTEXT_LINES));
  }
}
