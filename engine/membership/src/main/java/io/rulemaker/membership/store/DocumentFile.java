package io.rulemaker.membership.store;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.ElementPatch;
import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.NodeRecords;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk format of a member's persistent state. The first line holds the digest of the rest of
 * the file. The second line holds the promised term, the term in which the configuration was
 * written, and the recovering flag. The configuration, if any, follows as XML.
 *
 * <p>A file of format 3 has a change instead: the third line names the number of a version that has
 * the whole configuration, and the XML is an {@link ElementPatch} to that one.
 */
public final class DocumentFile {
  private static final FormatVersion FORMAT = new FormatVersion("stored configuration", 3);
  private static final String MAGIC = "rulemaker-document 2 sha256 ";
  private static final String CHANGE_MAGIC = "rulemaker-document " + FORMAT.number() + " sha256 ";
  private static final String BASE = "base ";

  /** The first line of release 0.3.0, whose node records {@link NodeRecords#of} converts. */
  private static final String MAGIC_1 = "rulemaker-document 1 sha256 ";

  private static final Pattern ANY_FORMAT = Pattern.compile("rulemaker-document (\\d{1,9}) .*");
  private static final Pattern CHANGE_START =
      Pattern.compile(CHANGE_MAGIC + "\\w+\n[^\n]*\n" + BASE + "(\\d{1,18})\n");
  private static final String RECOVERING = "recovering";

  private DocumentFile() {}

  /** Thrown if a file is corrupt or truncated. The message is a single line for the operator. */
  public static final class CorruptFileException extends Exception {
    private static final long serialVersionUID = 1L;

    CorruptFileException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** Supplies the whole configuration of a stored version. */
  interface Bases {
    Element read(long number) throws CorruptFileException, UnsupportedFormatException;
  }

  /** Serializes a member's state to file content. */
  public static byte[] write(MemberDocument document) {
    Element cib = document.cib();
    return withDigest(MAGIC, terms(document) + (cib == null ? "" : CibWriter.write(cib)));
  }

  /** Serializes a member's state as a change to the stored version with the given number. */
  static byte[] writeChange(MemberDocument document, long number, Element base) {
    Element wrapper = new Element("cib");
    wrapper.add(ElementPatch.between(base, document.requireCib()).edits());
    return withDigest(
        CHANGE_MAGIC, terms(document) + BASE + number + "\n" + CibWriter.write(wrapper));
  }

  private static String terms(MemberDocument document) {
    String flag = document.recovering() ? " " + RECOVERING : "";
    return "promised " + document.promised() + " written-in " + document.writtenIn() + flag + "\n";
  }

  /** Returns the number of the version that a file changes; empty if it is whole or corrupt. */
  static OptionalLong baseOf(byte[] file) {
    Matcher start =
        CHANGE_START.matcher(
            new String(file, 0, Math.min(file.length, 256), StandardCharsets.UTF_8));
    return start.lookingAt()
        ? OptionalLong.of(Long.parseLong(start.group(1)))
        : OptionalLong.empty();
  }

  /** Extends the output of {@link #write} to the given size in bytes, by appending blank lines. */
  static byte[] pad(byte[] file, int size) {
    String text = new String(file, StandardCharsets.UTF_8);
    return withDigest(
        MAGIC, text.substring(text.indexOf('\n') + 1) + "\n".repeat(size - file.length));
  }

  private static byte[] withDigest(String magic, String body) {
    String head = magic + digest(magic, body.getBytes(StandardCharsets.UTF_8)) + "\n";
    return (head + body).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Parses the content of a file.
   *
   * @throws CorruptFileException if the file is incomplete or was modified
   * @throws UnsupportedFormatException if a later release wrote it
   */
  public static MemberDocument read(byte[] file)
      throws CorruptFileException, UnsupportedFormatException {
    return read(
        file,
        number -> {
          throw new CorruptFileException("it has only the changes to version " + number, null);
        });
  }

  /** Like {@link #read(byte[])}, but also accepts a change to another version. */
  static MemberDocument read(byte[] file, Bases bases)
      throws CorruptFileException, UnsupportedFormatException {
    int headEnd = lineEnd(file);
    String head = new String(file, 0, headEnd, StandardCharsets.UTF_8);
    byte[] content = Arrays.copyOfRange(file, headEnd + 1, file.length);
    // Since version 2, the digest covers the version, so that a corrupt number is not taken for a
    // later format.
    OptionalLong base = baseOf(file);
    String magic = head.startsWith(CHANGE_MAGIC) ? CHANGE_MAGIC : MAGIC;
    String digest = digest(magic, content);
    String digest1 = digest("", content);
    if (!head.startsWith(magic) && !head.startsWith(MAGIC_1)) {
      Matcher other = ANY_FORMAT.matcher(head);
      if (other.matches()
          && !head.endsWith(digest)
          && !head.endsWith(digest1)
          && !head.endsWith(digest(CHANGE_MAGIC, content))) {
        FORMAT.check(other.group(1));
      }
      throw new CorruptFileException("the file does not begin with '" + MAGIC.strip() + "'", null);
    }
    if (!head.equals(magic + digest) && !head.equals(MAGIC_1 + digest1)) {
      throw new CorruptFileException("checksum mismatch", null);
    }
    int lineEnd = lineEnd(content);
    String[] words = new String(content, 0, lineEnd, StandardCharsets.UTF_8).split(" ");
    byte[] xml = Arrays.copyOfRange(content, lineEnd + 1, content.length);
    if (base.isPresent()) {
      xml = Arrays.copyOfRange(xml, lineEnd(xml) + 1, xml.length);
    }
    try {
      Element cib =
          xml.length == 0 || xml[0] == '\n'
              ? null
              : CibReader.read(new ByteArrayInputStream(xml), "the stored configuration");
      if (base.isPresent()) {
        ElementPatch patch = new ElementPatch(requireNonNull(cib).child(ElementPatch.TAG));
        cib = patch.applyTo(bases.read(base.getAsLong()).copy());
      }
      if (cib != null) {
        NodeRecords.of(cib);
      }
      boolean recovering = words.length > 4 && words[4].equals(RECOVERING);
      return new MemberDocument(
          Long.parseLong(words[1]), Long.parseLong(words[3]), cib, recovering);
    } catch (CibException | RuntimeException e) {
      throw new CorruptFileException("malformed content: " + e.getMessage(), e);
    }
  }

  private static int lineEnd(byte[] bytes) throws CorruptFileException {
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '\n') {
        return i;
      }
    }
    throw new CorruptFileException("the file is truncated", null);
  }

  private static String digest(String prefix, byte[] content) {
    try {
      MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
      sha256.update(prefix.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(sha256.digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this Java runtime", e);
    }
  }
}
