package io.rulemaker.harness.lab.compare;

import java.util.List;
import java.util.Map;

/**
 * Draws groups of horizontal stacked bars as SVG. Each group has its own linear scale. The
 * background is transparent, and all colors are legible on both white and black.
 */
final class BarChart {
  private static final List<String> COLORS =
      List.of("#3d8fd1", "#e69f00", "#009e73", "#cc79a7", "#d55e00", "#8c8c8c");
  private static final int WIDTH = 860;
  private static final int BAR_LEFT = 260;
  private static final int MAX_BAR_WIDTH = 380;
  private static final int ROW_HEIGHT = 20;
  private static final int LEGEND_ENTRY_WIDTH = 120;

  /**
   * A bar.
   *
   * @param length the value that determines the length
   * @param text the value as text
   * @param shares the relative size of each segment, by legend entry
   */
  record Bar(String label, long length, String text, Map<String, Long> shares) {}

  private final List<String> legend;
  private final StringBuilder body = new StringBuilder();
  private int top;

  BarChart(List<String> legend) {
    this.legend = legend;
    for (int i = 0; i < legend.size(); i++) {
      rectangle((long) i * LEGEND_ENTRY_WIDTH, 14, i);
      text((long) i * LEGEND_ENTRY_WIDTH + 20, "", legend.get(i));
    }
    top += ROW_HEIGHT;
  }

  /** Adds a group, unless it has no bars. */
  void addGroup(String title, List<Bar> bars) {
    if (bars.isEmpty()) {
      return;
    }
    top += ROW_HEIGHT / 2;
    text(0, " font-weight=\"bold\"", title);
    top += ROW_HEIGHT;
    long longest = Math.max(1, bars.stream().mapToLong(Bar::length).max().orElseThrow());
    bars.forEach(bar -> addBar(bar, Math.max(1, bar.length() * MAX_BAR_WIDTH / longest)));
  }

  private void addBar(Bar bar, long width) {
    text(BAR_LEFT - 8, " text-anchor=\"end\"", bar.label());
    long total = Math.max(1, bar.shares().values().stream().mapToLong(Long::longValue).sum());
    long drawn = 0;
    for (int i = 0; i < legend.size(); i++) {
      long from = drawn * width / total;
      drawn += bar.shares().getOrDefault(legend.get(i), 0L);
      rectangle(BAR_LEFT + from, drawn * width / total - from, i);
    }
    text(BAR_LEFT + width + 6, "", bar.text());
    top += ROW_HEIGHT;
  }

  private void rectangle(long left, long width, int color) {
    if (width > 0) {
      String element = "<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"14\" fill=\"%s\"/>\n";
      body.append(element.formatted(left, top + 3, width, COLORS.get(color)));
    }
  }

  private void text(long left, String attributes, String text) {
    body.append(
        "<text x=\"%s\" y=\"%s\"%s>%s</text>\n".formatted(left, top + 15, attributes, text));
  }

  String svg() {
    return """
           <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %2$s" width="%1$s" \
           height="%2$s" font-family="sans-serif" font-size="14" fill="#797979">
           %3$s</svg>
           """
        .formatted(WIDTH, top, body);
  }
}
