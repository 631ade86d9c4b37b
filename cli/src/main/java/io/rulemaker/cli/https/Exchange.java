package io.rulemaker.cli.https;

import static org.eclipse.jetty.http.HttpStatus.BAD_REQUEST_400;
import static org.eclipse.jetty.http.HttpStatus.FORBIDDEN_403;
import static org.eclipse.jetty.http.HttpStatus.LENGTH_REQUIRED_411;
import static org.eclipse.jetty.http.HttpStatus.REQUEST_TIMEOUT_408;
import static org.eclipse.jetty.http.HttpStatus.SERVICE_UNAVAILABLE_503;
import static org.eclipse.jetty.http.HttpStatus.UNSUPPORTED_MEDIA_TYPE_415;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.channel.LiveClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
 * @param bodyMemory one permit for each byte of request bodies that the server may hold at once
 */
record Exchange(
    Request request,
    Response response,
    User user,
    Map<String, String> pathParameters,
    Semaphore bodyMemory) {
  static final ObjectMapper JSON = new ObjectMapper();
  static final String JSON_TYPE = "application/json";
  static final int MAX_BODY_BYTES = LiveClient.FRAME_LIMIT_BYTES;

  private static final long MEMORY_TIMEOUT_SECONDS = 5;
  private static final long BODY_TIMEOUT_SECONDS = 20;

  /** Parses a request body. */
  interface Parser<T> {
    T parse(byte[] body) throws HttpError, IOException;
  }

  String pathParameter(String name) {
    return URIUtil.decodePath(pathParameters.get(name));
  }

  /** Reads and parses the JSON body, unless the request could be a cross-site request forgery. */
  <T> T readBody(Parser<T> parser) throws HttpError, IOException {
    rejectCrossSiteRequest(request.getHeaders());
    int length = Math.toIntExact(request.getLength());
    if (length < 0) {
      throw new HttpError(LENGTH_REQUIRED_411, "The Content-Length header is required.");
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

  /** Forms on other sites cannot send JSON, and their scripts cannot hide the origin. */
  private static void rejectCrossSiteRequest(HttpFields headers) throws HttpError {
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
