package io.rulemaker.harness.lab.compare;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** A product with its loss detection time. */
enum Contender {
  RULEMAKER(Product.RULEMAKER, "defaults (1 s)", null),
  RULEMAKER_LAN(Product.RULEMAKER, "LAN profile (" + Timeouts.LAN_LABEL + ")", Timeouts.LAN),
  PACEMAKER(Product.PACEMAKER, "defaults", null),
  PACEMAKER_TUNED(Product.PACEMAKER, "tuned to 1 s", Timeouts.DEFAULT),
  PACEMAKER_LAN(Product.PACEMAKER, "tuned to " + Timeouts.LAN_LABEL, Timeouts.LAN),
  KEEPALIVED(Product.KEEPALIVED, "defaults", null),
  KEEPALIVED_TUNED(Product.KEEPALIVED, "tuned to 1 s", Timeouts.DEFAULT),
  KEEPALIVED_LAN(Product.KEEPALIVED, "tuned to " + Timeouts.LAN_LABEL, Timeouts.LAN);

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

  /** Rulemaker's loss detection times, to which the peers are tuned. */
  private static final class Timeouts {
    static final Duration DEFAULT = Duration.ofSeconds(1);

    /** The {@code loss-detection} of the LAN profile. */
    static final Duration LAN = Duration.ofMillis(300);

    static final String LAN_LABEL = LAN.toMillis() + " ms";
  }

  final Product product;
  final String label;
  private final Duration lossDetection;

  Contender(Product product, String settings, Duration lossDetection) {
    this.product = product;
    this.label = product.label + ", " + settings;
    this.lossDetection = lossDetection;
  }

  /** Returns the loss detection time; empty for the product's default. */
  Optional<Duration> lossDetection() {
    return Optional.ofNullable(lossDetection);
  }

  String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
