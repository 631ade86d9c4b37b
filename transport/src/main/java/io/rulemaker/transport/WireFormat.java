package io.rulemaker.transport;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.rulemaker.cib.Limit;
import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.WitnessMessage;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Encodes messages for other processes as JSON, in an envelope with a schema version and the
 * sender. The {@code is} field holds the message type. Members of different versions interoperate
 * during a rolling upgrade: unknown fields are ignored, missing fields are null or zero, and
 * messages of unknown types are skipped. The schema version is incremented only for changes that
 * these rules cannot handle.
 */
public final class WireFormat {
  /** The schema version that is written, and the highest that can be read. */
  public static final int SCHEMA = 2;

  /** The message types and sealed hierarchies of them. All simple names must be unique. */
  static final List<Class<?>> KINDS =
      List.of(
          Event.class,
          Effect.class,
          Command.class,
          Reply.class,
          MemberMessage.class,
          WitnessMessage.class,
          Recording.class,
          Incidents.class,
          IncidentExport.class,
          RecentCauses.class,
          ResilienceSummary.class);

  static final Map<String, Class<? extends Message>> TYPES = types();

  /**
   * The shared JSON mapper. It is reused because a new mapper must introspect every message type
   * again.
   */
  private static final ObjectMapper JSON = mapperBuilder().build();

  private static final ObjectReader MESSAGES = JSON.readerFor(Message.class);

  /** Reads JSON from clients. As a tree, a token takes many times the memory of its text. */
  public static final ObjectReader REQUEST_READER =
      new ObjectMapper(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxTokenCount(100_000)
                          .maxStringLength(Integer.MAX_VALUE)
                          .build())
                  .build())
          .reader();

  /** A Jackson mix-in that adds the type name to every message, including nested ones. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
  private interface Typed {}

  /** An envelope as it is written. */
  private record Versioned(int schema, String sender, long number, Message body) {}

  /** Returns a builder for a mapper that can read and write all message types. */
  public static JsonMapper.Builder mapperBuilder() {
    SimpleModule documents = new SimpleModule("documents");
    ElementCodec.addTo(documents);
    TYPES.forEach((name, type) -> documents.registerSubtypes(new NamedType(type, name)));
    // A CIB is a single string, which may exceed Jackson's own limit.
    StreamReadConstraints limits =
        StreamReadConstraints.builder().maxStringLength(Limit.MESSAGE.max()).build();
    return JsonMapper.builder(JsonFactory.builder().streamReadConstraints(limits).build())
        .addModule(documents)
        .addMixIn(Message.class, Typed.class)
        // Write only the components of a record, not derived properties such as isEmpty().
        .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
  }

  private static Map<String, Class<? extends Message>> types() {
    Map<String, Class<? extends Message>> types = new HashMap<>();
    KINDS.forEach(kind -> addTypes(kind, types));
    return Map.copyOf(types);
  }

  private static void addTypes(Class<?> type, Map<String, Class<? extends Message>> types) {
    if (type.isSealed()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        addTypes(permitted, types);
      }
      return;
    }
    Class<?> other = types.put(type.getSimpleName(), type.asSubclass(Message.class));
    if (other != null) {
      throw new IllegalStateException(
          "duplicate message type name: " + other.getName() + " and " + type.getName());
    }
  }

  /** Thrown when an envelope cannot be decoded. The message is one line for the operator. */
  public static final class WireException extends Exception {
    private static final long serialVersionUID = 1L;

    private final long number;

    WireException(String message, long number, Throwable cause) {
      super(message, cause);
      this.number = number;
    }

    /** Returns the envelope's sequence number; 0 if it could not be read. */
    public long number() {
      return number;
    }
  }

  public byte[] write(Envelope envelope) {
    try {
      return JSON.writeValueAsBytes(
          new Versioned(SCHEMA, envelope.sender(), envelope.number(), envelope.message()));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot serialize message: " + envelope, e);
    }
  }

  /**
   * Decodes an envelope.
   *
   * @return the envelope; empty if it holds a message type that this version does not know
   * @throws WireException if the envelope is malformed, or its schema version is too new
   */
  public Optional<Envelope> read(byte[] bytes) throws WireException {
    return read(bytes, MESSAGES);
  }

  /** Like {@link #read(byte[])}, but rejects XML, many small pieces of which are slow to parse. */
  Optional<Envelope> readWithoutDocuments(byte[] bytes) throws WireException {
    return read(bytes, MESSAGES.withAttribute(ElementCodec.REJECT_XML, true));
  }

  private static Optional<Envelope> read(byte[] bytes, ObjectReader bodies) throws WireException {
    try (JsonParser in = JSON.createParser(bytes)) {
      return parse(in, bodies, 0);
    } catch (IOException | RuntimeException e) {
      throw malformed(e, 0);
    }
  }

  /**
   * Decodes a client's request, and limits the memory that it can expand to.
   *
   * @throws WireException in the cases of {@link #read}, or if the message type is unknown
   */
  public Envelope readRequest(byte[] bytes) throws WireException {
    long number = 0;
    try {
      JsonNode root = REQUEST_READER.readTree(bytes);
      number = root.path("number").asLong();
      if (xmlItems(root) > Limit.COMMAND_XML.max()) {
        throw new WireException(Limit.COMMAND_XML.refusal(), number, null);
      }
      Optional<Envelope> request = parse(JSON.treeAsTokens(root), MESSAGES, number);
      if (request.isEmpty()) {
        String problem = "unknown command; the node service may be older than the client";
        throw new WireException(problem, number, null);
      }
      return request.get();
    } catch (IOException | RuntimeException e) {
      throw malformed(e, number);
    }
  }

  private static long xmlItems(JsonNode json) {
    long count = json.asText().chars().filter(c -> c == '<' || c == '=').count();
    for (JsonNode child : json) {
      count += xmlItems(child);
    }
    return count;
  }

  /** Decodes an envelope in one pass. Errors carry {@code knownNumber} until its number is read. */
  private static Optional<Envelope> parse(JsonParser in, ObjectReader bodies, long knownNumber)
      throws WireException {
    long number = knownNumber;
    int schema = 0;
    String sender = "";
    Message message = null;
    try {
      boolean isObject = in.nextToken() == JsonToken.START_OBJECT;
      while (isObject && in.nextToken() == JsonToken.FIELD_NAME) {
        String field = in.currentName();
        in.nextToken();
        switch (field) {
          case "schema" -> schema = requireSupported(in.getValueAsInt(), number);
          case "sender" -> sender = in.getValueAsString("");
          case "number" -> number = in.getValueAsLong();
          case "body" -> message = bodies.readValue(in);
          default -> {} // A newer version may have added the field.
        }
        in.skipChildren();
      }
    } catch (InvalidTypeIdException e) {
      if (e.getTypeId() == null) {
        throw new WireException("the message has no type", number, e);
      }
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      throw malformed(e, number);
    }
    requireSupported(schema, number);
    if (message == null) {
      throw new WireException("the message has no body", number, null);
    }
    return Optional.of(new Envelope(sender, number, message));
  }

  private static int requireSupported(int schema, long number) throws WireException {
    if (schema < 1) {
      throw new WireException("malformed message: it has no valid schema version", number, null);
    }
    if (schema > SCHEMA) {
      String problem =
          "message has schema version %s, but this node supports 1 to %s; upgrade this node";
      throw new WireException(problem.formatted(schema, SCHEMA), number, null);
    }
    return schema;
  }

  private static WireException malformed(Exception cause, long number) {
    return new WireException("malformed message: " + reason(cause), number, cause);
  }

  /**
   * Returns the field validation error that caused an exception or, if there is none, the JSON
   * parser's error.
   */
  private static String reason(Exception e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof Require.InvalidFieldException) {
        String record =
            e instanceof ValueInstantiationException invalid
                ? invalid.getType().getRawClass().getSimpleName() + ": "
                : "";
        return record + cause.getMessage();
      }
    }
    String text = String.valueOf(e.getMessage());
    return text.lines().findFirst().orElse(text);
  }
}
