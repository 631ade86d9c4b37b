package io.rulemaker.node.https;

import static org.eclipse.jetty.http.HttpStatus.BAD_REQUEST_400;
import static org.eclipse.jetty.http.HttpStatus.FORBIDDEN_403;
import static org.eclipse.jetty.http.HttpStatus.LENGTH_REQUIRED_411;
import static org.eclipse.jetty.http.HttpStatus.PAYLOAD_TOO_LARGE_413;
import static org.eclipse.jetty.http.HttpStatus.REQUEST_TIMEOUT_408;
import static org.eclipse.jetty.http.HttpStatus.SERVICE_UNAVAILABLE_503;
import static org.eclipse.jetty.http.HttpStatus.UNSUPPORTED_MEDIA_TYPE_415;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.primitives.Ints;
import io.rulemaker.cib.Limit;
import io.rulemaker.node.channel.LiveClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.URIUtil;

/**
 * An authorized request and its response. All methods block.
 *
 * @param user the authenticated user; null if the route requires no login
 * @param pathParameters the values of the route's template variables, still percent-encoded
 * @param bodyMemory limits the size of this user's request bodies in memory; one permit is one byte
 */
record Exchange(
    Request request,
    Response response,
    User user,
    Map<String, String> pathParameters,
    Semaphore bodyMemory) {
  static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .withConfigOverride(
              List.class, list -> list.setSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL)))
          .build();
  static final String JSON_TYPE = "application/json";
  static final int MAX_BODY_BYTES = LiveClient.FRAME_LIMIT_BYTES;

  private static final long MEMORY_TIMEOUT_SECONDS = 5;
  private static final long BODY_TIMEOUT_SECONDS = 20;

  interface Parser<T> {
    T parse(byte[] body) throws IOException;
  }

  /** Returns the decoded value of a template variable; null if the route has no such variable. */
  String pathParameter(String name) {
    String value = pathParameters.get(name);
    return value == null ? null : URIUtil.decodePath(value);
  }

  boolean flag(String name) {
    return queryParameters().contains(name + "=true");
  }

  /**
   * Rejects query parameters other than the given flags, so that a request with a misspelled {@code
   * dryRun} cannot change the cluster.
   */
  void requireOnlyFlags(List<String> names) {
    for (String parameter : queryParameters()) {
      if (names.stream().noneMatch(name -> parameter.matches(name + "=(true|false)"))) {
        throw new HttpError(
            BAD_REQUEST_400,
            names.isEmpty()
                ? "Invalid query parameter '%s': this request takes none.".formatted(parameter)
                : "Invalid query parameter '%s': expected one of %s with the value true or false."
                    .formatted(parameter, names));
      }
    }
  }

  private List<String> queryParameters() {
    String query = request.getHttpURI().getQuery();
    return query == null || query.isEmpty() ? List.of() : List.of(query.split("&"));
  }

  /** Deserializes the JSON body into a record, rejecting unknown fields. */
  <T> T readJson(Class<T> type) throws IOException {
    try {
      T value = readBody(body -> JSON.readValue(body, type));
      if (value == null) {
        throw new HttpError(BAD_REQUEST_400, "The request body must be a JSON object.");
      }
      return value;
    } catch (MismatchedInputException e) {
      throw new HttpError(BAD_REQUEST_400, describe(e), e);
    } catch (JsonProcessingException e) {
      throw new HttpError(BAD_REQUEST_400, "Invalid JSON: " + e.getOriginalMessage(), e);
    }
  }

  private static String describe(MismatchedInputException e) {
    String field =
        e.getPath().stream()
            .map(step -> Objects.toString(step.getFieldName(), Integer.toString(step.getIndex())))
            .collect(Collectors.joining("."));
    if (e instanceof UnrecognizedPropertyException unknown) {
      return "Unknown field '%s': expected one of %s."
          .formatted(field, unknown.getKnownPropertyIds());
    } else if (field.isEmpty()) {
      return "The request body must be a JSON object.";
    }
    return "Field '"
        + field
        + (e instanceof InvalidNullException ? "' is required." : "' has the wrong type.");
  }

  /** Reads and parses the JSON body, unless the request could be a cross-site request forgery. */
  <T> T readBody(Parser<T> parser) throws IOException {
    return readBody(Limit.HTTPS_REQUEST, parser);
  }

  <T> T readBody(Limit limit, Parser<T> parser) throws IOException {
    rejectCrossSiteRequest(request.getHeaders());
    int length = Ints.saturatedCast(request.getLength());
    if (length < 0) {
      throw new HttpError(LENGTH_REQUIRED_411, "The Content-Length header is required.");
    }
    if (length > limit.max()) {
      throw new HttpError(PAYLOAD_TOO_LARGE_413, "Refused: " + limit.refusal() + ".");
    }
    try {
      if (!bodyMemory.tryAcquire(length, MEMORY_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new HttpError(SERVICE_UNAVAILABLE_503, "Too many large requests; try again later.");
      }
      try {
        Promise.Completable<ByteBuffer> body = new Promise.Completable<>();
        Content.Source.asByteBuffer(request, body);
        return parser.parse(BufferUtil.toArray(body.get(BODY_TIMEOUT_SECONDS, TimeUnit.SECONDS)));
      } finally {
        bodyMemory.release(length);
      }
    } catch (TimeoutException e) {
      throw new HttpError(REQUEST_TIMEOUT_408, "Timed out reading the request body.", e);
    } catch (ExecutionException e) {
      throw new HttpError(BAD_REQUEST_400, "The request body is incomplete.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HttpError(SERVICE_UNAVAILABLE_503, "The node service is shutting down.", e);
    }
  }

  /**
   * Requires a JSON content type and rejects a foreign {@code Origin}. Cross-site forms cannot send
   * JSON, and cross-site scripts cannot hide their origin.
   */
  private static void rejectCrossSiteRequest(HttpFields headers) {
    String type = headers.get(HttpHeader.CONTENT_TYPE);
    if (!JSON_TYPE.equalsIgnoreCase(HttpField.stripParameters(type))) {
      throw new HttpError(UNSUPPORTED_MEDIA_TYPE_415, "Content-Type must be " + JSON_TYPE + ".");
    }
    String origin = headers.get(HttpHeader.ORIGIN);
    if (origin != null && !origin.equalsIgnoreCase("https://" + headers.get(HttpHeader.HOST))) {
      throw new HttpError(FORBIDDEN_403, "Cross-origin requests are not allowed.");
    }
  }

  void sendJson(Object value) throws IOException {
    send(JSON_TYPE, JSON.writeValueAsBytes(value));
  }

  void send(String contentType, byte[] body) throws IOException {
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, contentType);
    Content.Sink.write(response, true, ByteBuffer.wrap(body));
  }
}
