package io.rulemaker.cib;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.HashSet;
import java.util.Set;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Parses XML text into elements and converts every failure to a one-line error. */
final class CibParser {
  private static final String EXPECTED_FORMATS =
      "expected a CIB in XML, plain or compressed with gzip or bzip2";

  private final String name;
  private final String rootTag;
  private final StringDeduplicator texts = new StringDeduplicator();
  private int elements;

  /** Creates a parser. Without a root tag, it accepts any document and keeps comments. */
  CibParser(String name, String rootTag) {
    this.rootTag = rootTag;
    this.name = name;
  }

  private static XMLInputFactory factory() {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
    factory.setProperty(XMLInputFactory.IS_COALESCING, false);
    // Keep the limits of Java 17. Those of Java 24 would reject a CIB with many escaped characters.
    factory.setProperty("jdk.xml.maxElementDepth", "0");
    factory.setProperty("jdk.xml.elementAttributeLimit", "10000");
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
    factory.setProperty("jdk.xml.totalEntitySizeLimit", "50000000");
    // Without a reporter the JDK prints some errors to standard error before it throws them.
    factory.setXMLReporter((message, type, related, location) -> {});
    return factory;
  }

  Element parse(InputStream in) throws CibException, IOException {
    XMLStreamReader reader = null;
    try {
      reader = factory().createXMLStreamReader(XmlDecoder.decode(in));
      Element root = document(reader);
      reader.close();
      return root;
    } catch (XMLStreamException e) {
      throw malformed(e, reader);
    } catch (OutOfMemoryError e) {
      // The partial document can now be garbage collected, which leaves room to report the error.
      long heapMb = Runtime.getRuntime().maxMemory() >> 20;
      String problem = "the document does not fit in the Java heap of " + heapMb + " MB";
      throw new CibException(name + ": " + problem + "; check that it is a CIB, or raise -Xmx", e);
    } catch (RuntimeException e) {
      // The JDK parser throws runtime exceptions on some malformed input.
      throw notXml(null, "cannot parse the XML: " + e.getClass().getSimpleName(), e);
    }
  }

  private Element document(XMLStreamReader reader) throws XMLStreamException, CibException {
    if ("1.1".equals(reader.getVersion())) {
      // XML 1.1 allows names that would be invalid in the XML 1.0 that is stored and replicated.
      throw rejected(reader, "XML 1.1 is not supported; declare version=\"1.0\"");
    }
    Element root = null;
    Element open = null;
    int depth = 0;
    while (reader.hasNext()) {
      switch (reader.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          Element element = element(reader);
          if (root != null) {
            open.add(element);
          } else if (rootTag == null || element.is(rootTag)) {
            root = element;
          } else {
            throw rejected(
                reader,
                "the root element is <%s>; expected <%s>".formatted(element.name(), rootTag));
          }
          open = element;
          if (++depth > CibReader.MAX_DEPTH) {
            throw rejected(
                reader, "elements are nested deeper than " + CibReader.MAX_DEPTH + " levels");
          }
        }
        case XMLStreamConstants.END_ELEMENT -> {
          depth--;
          open.trimChildren();
          open = open.parent();
        }
        case XMLStreamConstants.COMMENT -> {
          if (rootTag == null && open != null) {
            open.add(Element.comment(reader.getText()));
          }
        }
        case XMLStreamConstants.DTD ->
            throw rejected(
                reader, "document type declarations are not allowed; remove <!DOCTYPE …>");
        default -> {
          // Text and processing instructions are ignored in a CIB.
        }
      }
    }
    return root;
  }

  private Element element(XMLStreamReader reader) throws CibException {
    if (++elements > Limit.CIB_ELEMENTS.max()) {
      throw rejected(reader, Limit.CIB_ELEMENTS.refusal());
    }
    int count = reader.getAttributeCount();
    String[] attributes = new String[2 * count];
    boolean prefixed = false;
    for (int i = 0; i < count; i++) {
      attributes[2 * i] = reader.getAttributeLocalName(i);
      attributes[2 * i + 1] = texts.of(reader.getAttributeValue(i));
      prefixed |= !reader.getAttributePrefix(i).isEmpty();
    }
    if (prefixed) {
      requireDistinctNames(reader);
    }
    return new Element(reader.getLocalName(), attributes);
  }

  /**
   * Namespace prefixes are dropped, so names that differ only in their prefix would be written as
   * duplicates.
   */
  private void requireDistinctNames(XMLStreamReader reader) throws CibException {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < reader.getAttributeCount(); i++) {
      String attribute = reader.getAttributeLocalName(i);
      if (!names.add(attribute)) {
        throw rejected(reader, "attribute '" + oneLine(attribute) + "' occurs twice; remove one");
      }
    }
  }

  private CibException rejected(XMLStreamReader reader, String problem) {
    return new CibException(at(reader.getLocation()) + ": " + problem);
  }

  private CibException notXml(Location location, String problem, Exception cause) {
    return new CibException(at(location) + ": " + problem + "; " + EXPECTED_FORMATS, cause);
  }

  /** Converts a parser exception to an error for the user. The reader may be null. */
  private CibException malformed(XMLStreamException e, XMLStreamReader reader) {
    Location location = e.getLocation();
    if (location == null && reader != null) {
      location = reader.getLocation();
    }
    if (e.getNestedException() instanceof CharacterCodingException) {
      return notXml(location, "invalid bytes for the document's encoding", e);
    }
    if (e.getNestedException() instanceof IOException io) {
      return CibReader.unreadable(name, io);
    }
    String message = e.getMessage() == null ? "unreadable" : e.getMessage();
    int text = message.indexOf("Message: ");
    String why = text < 0 ? message : message.substring(text + "Message: ".length());
    return notXml(location, "malformed XML (" + oneLine(why) + ")", e);
  }

  private static String oneLine(String text) {
    String line = text.replaceAll("\\s+", " ").strip();
    return line.length() > 200 ? line.substring(0, 200) + "…" : line;
  }

  private String at(Location location) {
    return location == null
        ? name
        : name + ":" + location.getLineNumber() + ":" + location.getColumnNumber();
  }
}
