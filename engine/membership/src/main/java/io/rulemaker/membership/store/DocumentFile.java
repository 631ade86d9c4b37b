package io.rulemaker.membership.store;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk format of a member's persistent state. The first line holds the digest of the rest of
 * the file. The second line holds the promised term, the term in which the configuration was
 * written, and the recovering flag. The configuration, if any, follows as XML.
 */
public final class DocumentFile {
  private static final FormatVersion FORMAT = new FormatVersion("stored configuration", 2);
  private static final String MAGIC = "rulemaker-document " + FORMAT.number() + " sha256 ";

  /** The first line of release 0.3.0, whose node records {@link NodeRecords#of} converts. */
  private static final String MAGIC_1 = "rulemaker-document 1 sha256 ";

  private static final Pattern ANY_FORMAT = Pattern.compile("rulemaker-document (\\d{1,9}) .*");
  private static final String RECOVERING = "recovering";

  private DocumentFile() {}

  /** Thrown if a file is corrupt or truncated. The message is a single line for the operator. */
  public static final class CorruptFileException extends Exception {
    private static final long serialVersionUID = 1L;

    CorruptFileException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** Serializes a member's state to file content. */
  public static byte[] write(MemberDocument document) {
    String flag = document.recovering() ? " " + RECOVERING : "";
    String body =
        "promised " + document.promised() + " written-in " + document.writtenIn() + flag + "\n";
    if (document.cib() != null) {
      body += CibWriter.write(document.cib());
    }
    return withDigest(body);
  }

  /** Extends the output of {@link #write} to the given size in bytes, by appending blank lines. */
  static byte[] pad(byte[] file, int size) {
    String text = new String(file, StandardCharsets.UTF_8);
    return withDigest(text.substring(text.indexOf('\n') + 1) + "\n".repeat(size - file.length));
  }

  private static byte[] withDigest(String body) {
    String head = MAGIC + digest(MAGIC, body.getBytes(StandardCharsets.UTF_8)) + "\n";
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
    int headEnd = lineEnd(file);
    String head = new String(file, 0, headEnd, StandardCharsets.UTF_8);
    byte[] content = Arrays.copyOfRange(file, headEnd + 1, file.length);
    // Since version 2, the digest covers the version, so that a corrupt number is not taken for a
    // later format.
    String digest = digest(MAGIC, content);
    String digest1 = digest("", content);
    if (!head.startsWith(MAGIC) && !head.startsWith(MAGIC_1)) {
      Matcher other = ANY_FORMAT.matcher(head);
      if (other.matches() && !head.endsWith(digest) && !head.endsWith(digest1)) {
        FORMAT.check(other.group(1));
      }
      throw new CorruptFileException("the file does not begin with '" + MAGIC.strip() + "'", null);
    }
    if (!head.equals(MAGIC + digest) && !head.equals(MAGIC_1 + digest1)) {
      throw new CorruptFileException("checksum mismatch", null);
    }
    int lineEnd = lineEnd(content);
    String[] words = new String(content, 0, lineEnd, StandardCharsets.UTF_8).split(" ");
    byte[] xml = Arrays.copyOfRange(content, lineEnd + 1, content.length);
    try {
      Element cib =
          xml.length == 0 || xml[0] == '\n'
              ? null
              : CibReader.read(new ByteArrayInputStream(xml), "the stored configuration");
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
