package io.rulemaker.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which documents the reader accepts, and its error messages for rejected documents. */
class CibReaderTest {
  private static final String CIB =
      "<?xml version=\"1.0\"?><!-- c --><cib epoch=\"1\"><a x=\"1 &amp; &lt;2&gt;\"/>text</cib>";

  private static Element read(byte[] bytes) throws CibException {
    return CibReader.read(new ByteArrayInputStream(bytes), "in.xml");
  }

  private static Element read(String text) throws CibException {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String rejection(InputStream in) {
    CibException e = assertThrows(CibException.class, () -> CibReader.read(in, "in.xml"));
    assertFalse(e.getMessage().contains("\n"), e.getMessage());
    assertTrue(e.getMessage().contains("in.xml"), e.getMessage());
    return e.getMessage();
  }

  private static String rejection(String text) {
    return rejection(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void readsPlainGzipAndBzip2() throws Exception {
    byte[] plain = CIB.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream gzip = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(gzip)) {
      out.write(plain);
    }
    ByteArrayOutputStream bzip2 = new ByteArrayOutputStream();
    try (OutputStream out = new BZip2CompressorOutputStream(bzip2)) {
      out.write(plain);
    }
    for (byte[] bytes : new byte[][] {plain, gzip.toByteArray(), bzip2.toByteArray()}) {
      assertEquals("1 & <2>", read(bytes).child("a").get("x"));
    }
  }

  @Test
  void roundTripsDocument() throws Exception {
    String text =
        """
        <cib epoch="1">
          <a x="1 &amp; &lt;2&gt; &quot;q&quot; &#10; 'ä'">
            <b/>
          </a>
        </cib>
        """;
    assertEquals(text, CibWriter.write(read(text)));
  }

  @Test
  void writesInvalidXmlCharactersAsQuestionMarks() {
    assertEquals("<a x=\"??\"/>\n", CibWriter.write(new Element("a").set("x", "\u0000\u001b")));
  }

  @Test
  void rejectsMalformedXml() {
    assertTrue(rejection("hello").contains("malformed XML ("));
    assertTrue(rejection("").contains("malformed XML ("));
    assertTrue(rejection("<cib><a></cib>").contains("in.xml:1:"));
    assertTrue(rejection("<cib>\n<a x=\"1\"").contains("in.xml:2:"));
    rejection("<cib a='&nope;'/>");
    assertTrue(
        rejection("<?xml version='1.0' encoding='klingon'?><cib/>")
            .contains("unknown encoding klingon"));
    assertTrue(
        rejection(new ByteArrayInputStream(new byte[] {'<', 'c', (byte) 0xff, '>'}))
            .contains("invalid bytes for the document's encoding"));
  }

  @Test
  void rejectsWrongRootElement() {
    assertEquals(
        "in.xml:1:7: the root element is <html>; expected <cib>",
        rejection("<html><body/></html>"));
  }

  @Test
  void rejectsDoctypeAndEntityBombs() {
    String bomb =
        "<!DOCTYPE cib [<!ENTITY a \"aaaaaaaa\"><!ENTITY b \"&a;&a;&a;&a;\">]><cib x=\"&b;\"/>";
    assertTrue(rejection(bomb).contains("document type declarations are not allowed"));
    rejection("<!DOCTYPE cib SYSTEM \"file:///etc/passwd\"><cib/>");
  }

  @Test
  void rejectsDocumentsThatCouldNotBeReadBackAfterWriting() {
    assertTrue(rejection("<cib a:x='1' b:x='2'/>").contains("attribute 'x' occurs twice"));
    assertTrue(rejection("<cib x='1' b:x='2'/>").contains("attribute 'x' occurs twice"));
    assertTrue(rejection("<?xml version='1.1'?><cib><\u2070/></cib>").contains("XML 1.1"));
  }

  @Test
  void limitsTheIndentationOfDeeplyNestedElements() throws CibException {
    String text = "<cib>" + "<a>".repeat(190) + "<b/>".repeat(1000) + "</a>".repeat(190) + "</cib>";
    assertTrue(CibWriter.write(CibReader.parse(text, "in.xml")).length() < 15 * text.length());
  }

  @Test
  void readsManyEscapedCharacters() throws CibException {
    String text = "<cib a='" + "&quot;".repeat(200_000) + "'/>";
    assertEquals(200_000, CibReader.parse(text, "in.xml").get("a").length());
  }

  @Test
  void readsManyAttributes() throws CibException {
    String attributes =
        IntStream.range(0, 300).mapToObj(" a%d='1'"::formatted).collect(Collectors.joining());
    assertEquals("1", CibReader.parse("<cib" + attributes + "/>", "in.xml").get("a299"));
  }

  @Test
  void rejectsExcessiveNesting() {
    int depth = CibReader.MAX_DEPTH + 1;
    assertTrue(rejection("<cib>" + "<a>".repeat(depth)).contains("deeper than 200 levels"));
  }

  @Test
  void rejectsTruncatedCompressedInput() throws IOException {
    ByteArrayOutputStream gzip = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(gzip)) {
      out.write(CIB.repeat(50).getBytes(StandardCharsets.UTF_8));
    }
    byte[] half = Arrays.copyOf(gzip.toByteArray(), gzip.size() / 2);
    rejection(new ByteArrayInputStream(half));
    rejection(new ByteArrayInputStream(new byte[] {0x1f, (byte) 0x8b, 1, 2, 3}));
  }

  @Test
  void rejectsTagThatExceedsSizeLimit() {
    InputStream endless =
        new InputStream() {
          private final byte[] start = "<cib x=\"".getBytes(StandardCharsets.UTF_8);
          private int position;

          @Override
          public int read() {
            return position < start.length ? start[position++] : 'x';
          }

          @Override
          public int read(byte[] buffer, int offset, int length) {
            for (int i = 0; i < length; i++) {
              buffer[offset + i] = (byte) read();
            }
            return length;
          }
        };
    assertTrue(rejection(endless).contains("a single tag or text node exceeds"));
  }

  @Test
  void rejectsMissingFileAndDirectory(@TempDir Path dir) {
    CibException none =
        assertThrows(CibException.class, () -> CibReader.read(dir.resolve("none.xml")));
    assertTrue(none.getMessage().contains("no such file"), none.getMessage());
    CibException directory = assertThrows(CibException.class, () -> CibReader.read(dir));
    assertTrue(directory.getMessage().contains("it is a directory"), directory.getMessage());
  }

  @Test
  void deduplicatesEqualStrings() throws Exception {
    Element cib =
        read("<cib>" + String.join("", Collections.nCopies(2, "<a x='abc'/>")) + "</cib>");
    assertTrue(cib.children().get(0).get("x") == cib.children().get(1).get("x"));
  }
}
