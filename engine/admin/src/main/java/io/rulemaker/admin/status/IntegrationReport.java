package io.rulemaker.admin.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.rulemaker.cib.integration.DeliveryOutcome;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one member has observed of an integration. It publishes this as a private node attribute.
 *
 * @param connection null if the integration sends events, or if this member does not receive them
 * @param connectionProblem why it is disconnected; otherwise empty
 * @param last the result of the last attempt; null if there was none with the current parameters
 * @param queued the number of events that this member has yet to deliver
 */
@NullMarked
public record IntegrationReport(
    @Nullable ConnectionState connection,
    String connectionProblem,
    @Nullable Result last,
    int queued,
    Totals totals) {
  private static final ObjectMapper MAPPER =
      JsonMapper.builder()
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  public static final IntegrationReport NONE =
      new IntegrationReport(null, "", null, 0, Totals.NONE);

  public IntegrationReport {
    Objects.requireNonNull(connectionProblem);
    Objects.requireNonNull(totals);
  }

  /** The result of an attempt to deliver a message. The reason is empty if it was delivered. */
  public record Result(
      @JsonSerialize(using = ToStringSerializer.class) DeliveryOutcome outcome,
      String reason,
      long atMs) {
    public Result {
      Objects.requireNonNull(outcome);
      Objects.requireNonNull(reason);
    }

    /** Returns the later of two results. */
    static @Nullable Result later(@Nullable Result left, @Nullable Result right) {
      return left == null || (right != null && right.atMs > left.atMs) ? right : left;
    }
  }

  /**
   * The number of attempts with each outcome since the integration was added.
   *
   * @param dropped the messages that were discarded because a queue was full
   * @param lastDropMs when that last happened; 0 if never
   */
  public record Totals(
      long delivered,
      long retried,
      long rejected,
      long dropped,
      @Nullable Result lastRejection,
      long lastDropMs) {
    public static final Totals NONE = new Totals(0, 0, 0, 0, null, 0);

    /** Returns the totals after one more attempt. */
    public Totals plus(Result result) {
      return plus(
          switch (result.outcome()) {
            case DELIVERED -> new Totals(1, 0, 0, 0, null, 0);
            case RETRY -> new Totals(0, 1, 0, 0, null, 0);
            case REJECTED -> new Totals(0, 0, 1, 0, result, 0);
          });
    }

    public Totals plusDropped(int count, long atMs) {
      return plus(new Totals(0, 0, 0, count, null, atMs));
    }

    Totals plus(Totals other) {
      return new Totals(
          delivered + other.delivered,
          retried + other.retried,
          rejected + other.rejected,
          dropped + other.dropped,
          Result.later(other.lastRejection, lastRejection),
          Math.max(lastDropMs, other.lastDropMs));
    }

    /** Returns the number of attempts with an outcome. */
    public long of(DeliveryOutcome outcome) {
      return switch (outcome) {
        case DELIVERED -> delivered;
        case RETRY -> retried;
        case REJECTED -> rejected;
      };
    }
  }

  /** Returns the value of the attribute. */
  public String text() {
    return MAPPER.valueToTree(this).toString();
  }

  /** Parses the value of the attribute; empty if it is not a report. */
  static Optional<IntegrationReport> parse(String text) {
    try {
      return Optional.ofNullable(MAPPER.readValue(text, IntegrationReport.class));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }
}
