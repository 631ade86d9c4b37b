package io.rulemaker.cib;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

@NullMarked
class CibParserTest {
  @ParameterizedTest
  @CsvSource({"UTF-16LE, UTF-8", "UTF-16BE, ISO-8859-1", "UTF-8, UTF-16"})
  void namesBothEncodingsIfDeclarationIsWrong(String saved, String declared) {
    byte[] xml =
        "\uFEFF<?xml version=\"1.0\" encoding=\"%s\"?>\n<cib/>"
            .formatted(declared)
            .getBytes(Charset.forName(saved));
    InputSource in = new InputSource(new ByteArrayInputStream(xml));
    String message =
        assertThrows(CibException.class, () -> new CibParser("c.xml", "cib").parse(in))
            .getMessage();
    assertTrue(
        message.contains("saved as " + saved + ", but its XML declaration specifies " + declared),
        message);
  }
}
