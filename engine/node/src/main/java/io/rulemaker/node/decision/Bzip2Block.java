package io.rulemaker.node.decision;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.jspecify.annotations.NullMarked;

/**
 * One compressed block of a bzip2 stream. Blocks are independent, so a file can reuse those of an
 * earlier one. They are joined into a single stream, because some readers ignore a second one.
 */
@NullMarked
final class Bzip2Block {
  /** Fits into the smallest block size, even if the run-length encoding enlarges it. */
  private static final int MAX_INPUT_BYTES = 64_000;

  private static final int HEADER = 'B' << 24 | 'Z' << 16 | 'h' << 8 | '1';
  private static final long END_MARKER = 0x177245385090L;
  private static final int END_MARKER_BITS = 48;
  private static final int TRAILER_BITS = END_MARKER_BITS + Integer.SIZE;

  /** A whole stream that has only this block. */
  private final byte[] stream;

  /** The position of the first bit after the block. */
  private final int endBit;

  private final int crc;

  private Bzip2Block(byte[] stream) {
    this.stream = stream;
    int tailBytes = TRAILER_BITS / Byte.SIZE + 1;
    BigInteger tail = new BigInteger(1, stream, stream.length - tailBytes, tailBytes);
    int padding = 0;
    while ((tail.shiftRight(padding + Integer.SIZE).longValue() & ((1L << END_MARKER_BITS) - 1))
        != END_MARKER) {
      padding = Objects.checkIndex(padding + 1, Byte.SIZE);
    }
    this.endBit = stream.length * Byte.SIZE - padding - TRAILER_BITS;
    this.crc = tail.shiftRight(padding).intValue();
  }

  static List<Bzip2Block> compress(byte[] data) {
    List<Bzip2Block> blocks = new ArrayList<>();
    for (int from = 0; from < data.length; from += MAX_INPUT_BYTES) {
      ByteArrayOutputStream stream = new ByteArrayOutputStream();
      try (OutputStream out =
          new BZip2CompressorOutputStream(stream, BZip2CompressorOutputStream.MIN_BLOCKSIZE)) {
        out.write(data, from, Math.min(MAX_INPUT_BYTES, data.length - from));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      blocks.add(new Bzip2Block(stream.toByteArray()));
    }
    return List.copyOf(blocks);
  }

  /** Returns a bzip2 file with the data of all blocks. */
  static byte[] join(List<Bzip2Block> blocks) {
    Bits out = new Bits(blocks.stream().mapToInt(block -> block.stream.length).sum());
    out.write(HEADER, Integer.SIZE);
    int crc = 0;
    for (Bzip2Block block : blocks) {
      for (int bit = Integer.SIZE; bit < block.endBit; bit += Byte.SIZE) {
        int count = Math.min(Byte.SIZE, block.endBit - bit);
        out.write(block.stream[bit / Byte.SIZE] >> (Byte.SIZE - count), count);
      }
      crc = Integer.rotateLeft(crc, 1) ^ block.crc;
    }
    out.write(END_MARKER, END_MARKER_BITS);
    out.write(crc, Integer.SIZE);
    return out.finish();
  }

  /** Collects bits, most significant first. */
  private static final class Bits {
    private final ByteBuffer bytes;
    private long pending;
    private int pendingBits;

    Bits(int blockBytes) {
      bytes = ByteBuffer.allocate(blockBytes + (Integer.SIZE + TRAILER_BITS) / Byte.SIZE);
    }

    void write(long value, int count) {
      pending = pending << count | (value & ((1L << count) - 1));
      for (pendingBits += count; pendingBits >= Byte.SIZE; pendingBits -= Byte.SIZE) {
        bytes.put((byte) (pending >> (pendingBits - Byte.SIZE)));
      }
    }

    byte[] finish() {
      write(0, (Byte.SIZE - pendingBits) % Byte.SIZE);
      return Arrays.copyOf(bytes.array(), bytes.position());
    }
  }
}
