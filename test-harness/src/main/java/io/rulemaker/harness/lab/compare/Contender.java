package io.rulemaker.harness.lab.compare;

import io.rulemaker.scheduler.config.LossDetection;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** A product with its loss detection time. */
enum Contender {
  RULEMAKER(Product.RULEMAKER, null),
  RULEMAKER_TUNED(Product.RULEMAKER, Timeouts.TUNED),
  RULEMAKER_LAN(Product.RULEMAKER, Timeouts.LAN),
  PACEMAKER(Product.PACEMAKER, null),
  PACEMAKER_TUNED(Product.PACEMAKER, Timeouts.TUNED),
  PACEMAKER_LAN(Product.PACEMAKER, Timeouts.LAN),
  KEEPALIVED(Product.KEEPALIVED, null),
  KEEPALIVED_TUNED(Product.KEEPALIVED, Timeouts.TUNED),
  KEEPALIVED_LAN(Product.KEEPALIVED, Timeouts.LAN);

  /** The software that manages the resources. */
  enum Product {
    RULEMAKER("Rulemaker"),
    PACEMAKER("Pacemaker"),
    KEEPALIVED("keepalived");

    final String label;

    Product(String label) {
      this.label = label;
    }
  }

  /** The loss detection times to which the products are tuned. */
  private static final class Timeouts {
    static final Duration TUNED = Duration.ofSeconds(1);
    static final Duration LAN = Duration.ofMillis(300);
  }

  final Product product;
  private final Duration lossDetection;

  Contender(Product product, Duration lossDetection) {
    this.product = product;
    this.lossDetection = lossDetection;
  }

  /** Returns the product's name and its timeout in a cluster of the given size. */
  String label(int hosts) {
    long ms = timeoutMs(hosts);
    String timeout = ms % 1000 == 0 ? ms / 1000 + " s" : ms + " ms";
    return product.label
        + (lossDetection == null ? ", defaults (" + timeout + ")" : ", tuned to " + timeout);
  }

  /** Returns {@code loss-detection}, Corosync's token timeout, or three VRRP intervals, in ms. */
  private long timeoutMs(int hosts) {
    if (lossDetection != null) {
      return lossDetection.toMillis();
    }
    return switch (product) {
      case RULEMAKER -> LossDetection.DEFAULT.ms();
      case PACEMAKER -> 3_000 + 650L * (hosts - 2);
      case KEEPALIVED -> 3_000;
    };
  }

  /**
   * Returns the silence after which a host should be excluded, in ms. After its token timeout,
   * Corosync waits 1.2 times as long for a consensus.
   */
  long exclusionMs(int hosts) {
    return product == Product.PACEMAKER ? timeoutMs(hosts) * 22 / 10 : timeoutMs(hosts);
  }

  /** Returns the loss detection time; empty for the product's default. */
  Optional<Duration> lossDetection() {
    return Optional.ofNullable(lossDetection);
  }

  String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
