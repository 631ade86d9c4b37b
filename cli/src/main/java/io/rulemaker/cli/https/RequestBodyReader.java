package io.rulemaker.cli.https;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.rulemaker.cli.channel.LiveClient;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Reads request bodies and rejects those that could be cross-site request forgeries. */
final class RequestBodyReader {
  private static final int UNIT_BYTES = 1 << 10;
  private static final int UNITS = LiveClient.FRAME_LIMIT_BYTES / UNIT_BYTES;
  private static final long CAPACITY_TIMEOUT_MS = 5_000;

  /** Limits the total size of request bodies held in memory at once. */
  private final Semaphore room = new Semaphore(UNITS, true);

  /** Parses a request body. */
  interface Reader<T> {
    T read(byte[] body) throws HttpError;
  }

  /** Reads the JSON in the body of a request. */
  <T> T read(HttpExchange exchange, Reader<T> reader) throws HttpError, IOException {
    rejectCrossSite(exchange.getRequestHeaders());
    int expected = length(exchange.getRequestHeaders());
    int units = Math.min(expected / UNIT_BYTES + 1, UNITS);
    try {
      if (!room.tryAcquire(units, CAPACITY_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        throw new HttpError(HttpError.UNAVAILABLE, "too much is sent at once: try again");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HttpError(HttpError.UNAVAILABLE, "the service ends", e);
    }
    try (InputStream in = exchange.getRequestBody()) {
      byte[] body = in.readNBytes(expected + 1);
      if (body.length > expected) {
        throw tooLarge();
      }
      return reader.read(body);
    } finally {
      room.release(units);
    }
  }

  /**
   * Rejects cross-site requests: forms on other sites cannot send JSON, and their scripts cannot
   * hide the origin.
   */
  private static void rejectCrossSite(Headers headers) throws HttpError {
    String type = headers.getFirst("Content-Type");
    if (type == null || !type.split(";", 2)[0].strip().equalsIgnoreCase(Answer.JSON)) {
      throw new HttpError(
          HttpError.UNSUPPORTED_TYPE, "only content of type " + Answer.JSON + " is taken here");
    }
    String origin = headers.getFirst("Origin");
    if (origin != null && !origin.equalsIgnoreCase("https://" + headers.getFirst("Host"))) {
      throw new HttpError(HttpError.FORBIDDEN, "asked by a page of another site");
    }
  }

  private static int length(Headers headers) throws HttpError {
    String length = headers.getFirst("Content-Length");
    if (length == null || !length.matches("\\d{1,18}")) {
      throw new HttpError(HttpError.BAD_REQUEST, "a Content-Length is needed");
    }
    if (Long.parseLong(length) > LiveClient.FRAME_LIMIT_BYTES) {
      throw tooLarge();
    }
    return Integer.parseInt(length);
  }

  private static HttpError tooLarge() {
    return new HttpError(
        HttpError.TOO_LARGE,
        "a command is not longer than [" + LiveClient.FRAME_LIMIT_BYTES + "] bytes");
  }
}
