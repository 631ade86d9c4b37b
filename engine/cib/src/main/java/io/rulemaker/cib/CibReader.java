package io.rulemaker.cib;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.xml.sax.InputSource;

/**
 * Reads CIB documents, either plain or compressed with gzip or bzip2. DTDs and external entities
 * are rejected, and depth, size and element count are limited. The caller closes any stream that it
 * passes. The {@code name} parameters identify the source in error messages.
 */
public final class CibReader {

  /** The maximum size of a single tag or text node, in bytes. */
  public static final long MAX_TAG_BYTES = 16L << 20;

  /** The maximum nesting depth of elements. */
  public static final int MAX_DEPTH = 200;

  private static final int MAX_INDENT_BYTES = 256;

  private CibReader() {}

  /** Reads a document from an open stream. */
  @FunctionalInterface
  public interface StreamReader {
    /** Reads the stream to its end without closing it. */
    Element read(InputStream in) throws CibException;
  }

  public static Element read(Path file) throws CibException {
    return read(file, in -> read(in, file.toString()));
  }

  /** Opens a file and passes it to a reader, converting I/O failures to one-line errors. */
  public static Element read(Path file, StreamReader reader) throws CibException {
    if (Files.isDirectory(file)) {
      throw new CibException("Cannot read '" + file + "': it is a directory; specify a CIB file");
    }
    // The stream from Files.newInputStream seeks to compute available(), which fails on a pipe.
    boolean pipe = Files.isReadable(file) && !Files.isRegularFile(file);
    try (InputStream in = pipe ? new FileInputStream(file.toFile()) : Files.newInputStream(file)) {
      return reader.read(in);
    } catch (NoSuchFileException e) {
      throw new CibException("Cannot read '" + file + "': no such file; check the name", e);
    } catch (AccessDeniedException e) {
      throw new CibException(
          "Cannot read '" + file + "': permission denied; run as a user with read access", e);
    } catch (IOException e) {
      throw unreadable(file.toString(), e);
    }
  }

  public static Element read(InputStream in, String name) throws CibException {
    return read(in, name, "cib");
  }

  /** Reads a document with the given root element, such as {@code transition_graph}. */
  public static Element read(InputStream in, String name, String rootTag) throws CibException {
    return read(in, name, rootTag, null);
  }

  /** Reads a document in the given encoding or, if that is null, in the one that it declares. */
  private static Element read(InputStream in, String name, String rootTag, String encoding)
      throws CibException {
    try {
      InputSource source = new InputSource(new BoundedInput(atDeclaration(decompressed(in))));
      source.setEncoding(encoding);
      return new CibParser(name, rootTag).parse(source);
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  /** Skips blanks before an XML declaration, which pasting often adds and XML forbids. */
  private static InputStream atDeclaration(InputStream stream) throws IOException {
    PushbackInputStream in = new PushbackInputStream(stream, MAX_INDENT_BYTES);
    byte[] start = in.readNBytes(MAX_INDENT_BYTES);
    String rest = new String(start, StandardCharsets.ISO_8859_1).stripLeading();
    int skipped = rest.startsWith("<?xml") ? start.length - rest.length() : 0;
    in.unread(start, skipped, start.length - skipped);
    return in;
  }

  /** Reads a document with any root element, and keeps the comments inside that element. */
  public static Element readWithComments(InputStream in, String name) throws CibException {
    return read(in, name, null);
  }

  public static Element parse(String text, String name) throws CibException {
    return parse(text, name, "cib");
  }

  /** Parses a document with the given root element from a string. */
  public static Element parse(String text, String name, String rootTag) throws CibException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return read(new ByteArrayInputStream(bytes), name, rootTag, "UTF-8");
  }

  /** Creates the exception for a file or stream that cannot be read. */
  public static CibException unreadable(String name, IOException e) {
    String why = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    String remedy =
        e instanceof BoundedInput.InputTooLargeException
            ? "check that this is a CIB"
            : "check that the file is complete";
    return new CibException(
        "Cannot read '" + name + "': " + why.lines().findFirst().orElse("") + "; " + remedy, e);
  }

  /** Returns a stream that decompresses gzip or bzip2 input and passes other input through. */
  public static InputStream decompressed(InputStream stream) throws IOException {
    BufferedInputStream in = new BufferedInputStream(stream, 1 << 16);
    in.mark(4);
    byte[] magic = in.readNBytes(3);
    in.reset();
    if (magic.length >= 2 && (magic[0] & 0xff) == 0x1f && (magic[1] & 0xff) == 0x8b) {
      return new GzipCompressorInputStream(in, true);
    }
    if (magic.length == 3 && magic[0] == 'B' && magic[1] == 'Z' && magic[2] == 'h') {
      return new BZip2CompressorInputStream(in, true);
    }
    return in;
  }
}
