package io.rulemaker.node.decision;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns successive CIBs into bzip2 files, and compresses only the parts that have changed since the
 * previous one. Each file is complete by itself. Not thread-safe.
 */
@NullMarked
final class InputCompressor {
  /** The average number of elements in a block. Smaller blocks are faster, but compress less. */
  private static final int BLOCK_ELEMENTS = 192;

  private Map<List<Piece>, Part> previous = Map.of();

  private record Part(List<Piece> pieces, List<Bzip2Block> blocks) {}

  private enum Form {
    START_TAG,
    WHOLE,
    END_TAG
  }

  /** A part of the XML text. */
  private record Piece(Form form, int level, Element element) {
    String text() {
      return switch (form) {
        case START_TAG -> CibWriter.startTag(element, level);
        case WHOLE -> CibWriter.write(element, level);
        case END_TAG -> CibWriter.endTag(element, level);
      };
    }

    /**
     * The ID decides where a block ends, so that an insertion does not shift all later blocks. The
     * root changes with every event, and has a block of its own.
     */
    boolean endsBlock() {
      int draw =
          Math.floorMod((element.get("id", "").hashCode() * 0x9e3779b1) >> 8, BLOCK_ELEMENTS);
      return level == 0 || (form == Form.WHOLE && element.has("id") && draw < element.size());
    }

    @Override
    public boolean equals(@Nullable Object object) {
      return object instanceof Piece other
          && form == other.form
          && level == other.level
          && element.contentEquals(other.element);
    }

    @Override
    public int hashCode() {
      return element.contentHash();
    }
  }

  byte[] compress(Element cib) {
    List<Piece> pieces = new ArrayList<>();
    split(cib.copy(), 0, pieces);
    Map<List<Piece>, Part> used = new HashMap<>();
    List<Bzip2Block> blocks = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < pieces.size(); i++) {
      if (pieces.get(i).endsBlock()) {
        Part known = previous.get(pieces.subList(from, i + 1));
        Part part = known != null ? known : compress(pieces.subList(from, i + 1));
        used.put(part.pieces(), part);
        blocks.addAll(part.blocks());
        from = i + 1;
      }
    }
    previous = used;
    return Bzip2Block.join(blocks);
  }

  private static void split(Element element, int level, List<Piece> pieces) {
    if (element.size() <= BLOCK_ELEMENTS) {
      pieces.add(new Piece(Form.WHOLE, level, element));
      return;
    }
    Element tag = element.copyWithoutChildren();
    pieces.add(new Piece(Form.START_TAG, level, tag));
    element.children().forEach(child -> split(child, level + 1, pieces));
    pieces.add(new Piece(Form.END_TAG, level, new Element(element.name())));
  }

  private static Part compress(List<Piece> pieces) {
    StringBuilder text = new StringBuilder();
    pieces.forEach(piece -> text.append(piece.text()));
    // A copy has no parent, which would keep the whole document in memory.
    return new Part(
        pieces.stream().map(it -> new Piece(it.form(), it.level(), it.element().copy())).toList(),
        Bzip2Block.compress(text.toString().getBytes(UTF_8)));
  }
}
