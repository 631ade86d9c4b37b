package io.rulemaker.cli.lsp;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;

/** One version of an open policy. Lines and columns are 0-based, and columns count UTF-16 units. */
final class Document {
  private static final Pattern LINE_BREAK = Pattern.compile("\r\n?|\n");

  final String uri;
  final int version;
  final String text;
  private final int[] lineStarts;

  Document(String uri, int version, String text) {
    this.uri = uri;
    this.version = version;
    this.text = text;
    this.lineStarts =
        IntStream.concat(
                IntStream.of(0), LINE_BREAK.matcher(text).results().mapToInt(MatchResult::end))
            .toArray();
  }

  /** Returns the existing line that is closest to the given one. */
  int clamp(int line) {
    return Math.max(0, Math.min(line, lineStarts.length - 1));
  }

  /** Returns the text of an existing line, without its line break. */
  String line(int line) {
    int end = line + 1 < lineStarts.length ? lineStarts[line + 1] : text.length();
    return LINE_BREAK.matcher(text.substring(lineStarts[line], end)).replaceFirst("");
  }

  /** Returns the offset of a position, or of the closest one that exists. */
  int offset(Position position) {
    int line = clamp(position.getLine());
    return lineStarts[line] + Math.max(0, Math.min(position.getCharacter(), line(line).length()));
  }

  /** Returns the range between two offsets on the line of a position. */
  Range range(Position near, int start, int end) {
    int line = clamp(near.getLine());
    return range(line, start - lineStarts[line], end - lineStarts[line]);
  }

  static Range range(int line, int startColumn, int endColumn) {
    return new Range(new Position(line, startColumn), new Position(line, endColumn));
  }
}
