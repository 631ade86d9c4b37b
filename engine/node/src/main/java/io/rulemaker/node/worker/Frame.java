package io.rulemaker.node.worker;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.ElementDecoder;
import io.rulemaker.cib.ElementEncoder;
import io.rulemaker.transport.WireFormat;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * One message between the service and a worker: a kind and a value as JSON. The receiver chooses
 * the type of the value, so a worker cannot make the service instantiate a class.
 */
final class Frame {
  private static final ObjectMapper JSON = mapper();

  private final Kind kind;
  private final byte[] json;

  /** The messages of the protocol. */
  enum Kind {
    /** From the worker: it has started. */
    READY,
    /** From the service: the class name of the analysis that follows. */
    ANALYSIS_TYPE,
    /** From the service: an analysis to run. */
    ANALYSIS,
    /** From the worker, during an analysis: the texts of policies to compile. */
    COMPILE,
    /** The result of {@link #ANALYSIS} or {@link #COMPILE}. */
    RESULT,
    /**
     * The response if an {@link #ANALYSIS} or {@link #COMPILE} request fails. The value is a {@link
     * Failure}.
     */
    FAILURE,
    /** From the worker, during an analysis: an {@link Advance}. */
    PROGRESS
  }

  /** How many steps of an analysis are complete. */
  record Advance(int done, int total) {}

  /** The serialized form of an {@link AdminException}. */
  record Failure(AdminException.Kind kind, String message) {}

  /** Thrown if a frame exceeds the size limit of its receiver. */
  static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  private Frame(Kind kind, byte[] json) {
    this.kind = kind;
    this.json = json;
  }

  static Frame of(Kind kind, Object value) throws IOException {
    return new Frame(kind, JSON.writeValueAsBytes(value));
  }

  static Frame read(DataInputStream in, int maxBytes) throws IOException {
    int kind = in.readUnsignedByte();
    int length = in.readInt();
    if (kind >= Kind.values().length || length < 0) {
      throw new IOException("malformed message");
    }
    if (length > maxBytes) {
      throw new TooLargeException();
    }
    byte[] json = new byte[length];
    in.readFully(json);
    return new Frame(Kind.values()[kind], json);
  }

  void write(DataOutputStream out) throws IOException {
    synchronized (out) { // The threads of an analysis share the stream.
      out.writeByte(kind.ordinal());
      out.writeInt(json.length);
      out.write(json);
      out.flush();
    }
  }

  Kind kind() {
    return kind;
  }

  <T> T value(Class<T> type) throws IOException {
    return JSON.readValue(json, type);
  }

  /** Returns the value as the result type that an analysis declares. */
  <R> R resultOf(Analysis<R> analysis) throws IOException {
    JavaType type = JSON.constructType(analysis.getClass()).findTypeParameters(Analysis.class)[0];
    return JSON.readValue(json, type);
  }

  private static ObjectMapper mapper() {
    SimpleModule types = new SimpleModule("worker");
    types.addSerializer(Element.class, new ElementWriter());
    types.addDeserializer(Element.class, new ElementReader());
    types.addAbstractTypeMapping(Set.class, LinkedHashSet.class);
    return WireFormat.mapperBuilder()
        .addModule(types)
        .defaultPropertyInclusion(
            JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
        .build();
  }

  private static final class ElementWriter extends JsonSerializer<Element> {
    @Override
    public void serialize(Element element, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeBinary(ElementEncoder.encode(element));
    }
  }

  private static final class ElementReader extends JsonDeserializer<Element> {
    @Override
    public Element deserialize(JsonParser in, DeserializationContext context) throws IOException {
      try {
        return ElementDecoder.decode(in.getBinaryValue());
      } catch (CibException e) {
        throw new JsonMappingException(in, e.getMessage(), e);
      }
    }
  }
}
