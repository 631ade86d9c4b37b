package io.rulemaker.transport;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage.EventChanges;
import io.rulemaker.membership.MemberMessage.NodeChange;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.StatusUpdate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * Converts CIB elements to and from JSON. A document is a string of XML. A status consists of
 * thousands of small elements, and starting an XML parser costs far more than parsing one of them.
 * Each of those is therefore an array, {@code ["tag", {attributes}, child, ...]}.
 */
final class ElementCodec {
  /** The attribute of a reader that must not accept XML. */
  static final String REJECT_XML = "reject XML";

  /** The records whose elements are arrays. Only members send them. */
  private static final Set<Class<?>> STATUS_RECORDS =
      Set.of(
          StatusSnapshot.class,
          StatusUpdate.class,
          NodeSnapshot.class,
          NodeChange.class,
          EventChanges.class);

  /** Limits an element in an array, because adding its attributes takes quadratic time. */
  private static final int MAX_ATTRIBUTES = 256;

  /**
   * The attribute that marks a {@code cib} element as a wrapper around a fragment. Fragments are
   * wrapped because the parser reads only whole CIBs.
   */
  private static final String PART = "part";

  private ElementCodec() {}

  static void addTo(SimpleModule module) {
    module.addSerializer(Element.class, new XmlWriter());
    module.addDeserializer(Element.class, new XmlReader());
  }

  private static boolean isStatus(BeanProperty property) {
    return property != null && STATUS_RECORDS.contains(property.getMember().getDeclaringClass());
  }

  private static final class XmlWriter extends JsonSerializer<Element>
      implements ContextualSerializer {
    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property) {
      return isStatus(property) ? new ArrayWriter() : this;
    }

    @Override
    public void serialize(Element element, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      Element document = element;
      if (!element.is("cib")) {
        document = new Element("cib").set(PART, "1");
        document.add(element.copy());
      }
      out.writeString(CibWriter.write(document));
    }
  }

  private static final class XmlReader extends JsonDeserializer<Element>
      implements ContextualDeserializer {
    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) {
      return isStatus(property) ? new ArrayReader() : this;
    }

    @Override
    public Element deserialize(JsonParser in, DeserializationContext context) throws IOException {
      if (context.getAttribute(REJECT_XML) != null) {
        throw new JsonMappingException(in, "only members may send XML");
      }
      byte[] xml = in.getValueAsString("").getBytes(StandardCharsets.UTF_8);
      if (xml.length > 0 && xml[0] == 'B') { // The parser would decompress bzip2 data.
        throw new JsonMappingException(in, "expected uncompressed XML");
      }
      try {
        Element document = CibReader.read(new ByteArrayInputStream(xml), "a message");
        if (!document.has(PART) || document.children().isEmpty()) {
          return document;
        }
        Element part = document.children().get(0);
        part.detach();
        return part;
      } catch (CibException e) {
        throw new JsonMappingException(in, e.getMessage(), e);
      }
    }
  }

  private static final class ArrayWriter extends JsonSerializer<Element> {
    @Override
    public void serialize(Element element, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeStartArray();
      out.writeString(element.name());
      out.writeStartObject();
      for (int i = 0, count = element.attributeCount(); i < count; i++) {
        out.writeStringField(element.attributeName(i), element.attributeValue(i));
      }
      out.writeEndObject();
      for (Element child : element.children()) {
        serialize(child, out, provider);
      }
      out.writeEndArray();
    }
  }

  private static final class ArrayReader extends JsonDeserializer<Element> {
    @Override
    public Element deserialize(JsonParser in, DeserializationContext context) throws IOException {
      require(in, in.isExpectedStartArrayToken() && in.nextToken() == JsonToken.VALUE_STRING);
      require(in, in.getParsingContext().getNestingDepth() <= CibReader.MAX_DEPTH);
      Element element = new Element(in.getText().intern());
      require(in, in.nextToken() == JsonToken.START_OBJECT);
      for (int count = 0; in.nextToken() == JsonToken.FIELD_NAME; count++) {
        require(in, count < MAX_ATTRIBUTES && in.nextToken() == JsonToken.VALUE_STRING);
        element.set(in.currentName(), in.getText());
      }
      while (in.nextToken() != JsonToken.END_ARRAY) {
        element.add(deserialize(in, context));
      }
      return element;
    }

    private static void require(JsonParser in, boolean valid) throws JsonMappingException {
      if (!valid) {
        throw new JsonMappingException(in, "a status element is malformed or too large");
      }
    }
  }
}
