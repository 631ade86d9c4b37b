package io.rulemaker.cib;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Decodes XML according to its byte order mark or declaration, defaulting to UTF-8. The JDK parser
 * is not used for decoding, because it writes to standard error on invalid byte sequences.
 */
final class XmlDecoder {
  private static final int DECLARATION_BYTES = 256;
  private static final Pattern ENCODING =
      Pattern.compile("^<\\?xml[^>]*?encoding\\s*=\\s*[\"']([A-Za-z0-9._:-]+)[\"']");

  private XmlDecoder() {}

  /** Returns the decoded characters of a document; throws if its encoding is unknown. */
  static Reader decode(InputStream bytes) throws IOException {
    BufferedInputStream in = new BufferedInputStream(bytes, 1 << 16);
    in.mark(DECLARATION_BYTES);
    byte[] start = in.readNBytes(DECLARATION_BYTES);
    in.reset();
    // Unlike a charset, a new decoder reports invalid input instead of replacing it.
    return new InputStreamReader(in, charset(in, start).newDecoder());
  }

  private static Charset charset(InputStream in, byte[] start) throws IOException {
    if (begins(start, 0xEF, 0xBB, 0xBF)) {
      in.skipNBytes(3);
      return StandardCharsets.UTF_8;
    }
    if (begins(start, 0xFE, 0xFF) || begins(start, 0xFF, 0xFE)) {
      return StandardCharsets.UTF_16;
    }
    Matcher declared = ENCODING.matcher(new String(start, StandardCharsets.ISO_8859_1));
    if (!declared.find()) {
      return StandardCharsets.UTF_8;
    }
    try {
      return Charset.forName(declared.group(1));
    } catch (IllegalArgumentException e) {
      throw new IOException("unknown encoding " + declared.group(1), e);
    }
  }

  private static boolean begins(byte[] bytes, int... mark) {
    return bytes.length >= mark.length
        && IntStream.range(0, mark.length).allMatch(i -> (bytes[i] & 0xff) == mark[i]);
  }
}
