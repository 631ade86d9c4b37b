package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_INPUT;

import io.rulemaker.admin.MemberChanges;
import io.rulemaker.transport.witness.WitnessAddress;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Manages the witness, which breaks the tie in a cluster with an even number of members. */
@Command(
    name = "witness",
    description =
        "Manage the witness, the tie-breaking vote for an even number of members. It runs on a"
            + " separate machine ('rulemaker witness run'). If the members split in half, at"
            + " most one half keeps quorum. 'rulemaker status' shows the state of the"
            + " witness.")
public final class ClusterWitnessCommand extends ClusterChangeCommand {
  private static final int CONNECT_TIMEOUT_MS = 5_000;

  private ClusterWitnessCommand() {}

  @Command(
      name = "add",
      description =
          "Give a vote to the witness that runs on HOST, replacing any previous witness. All"
              + " members must be connected, and the cluster must be enrolled on HOST with"
              + " 'rulemaker witness enroll'.")
  static void add(
      @Mixin ChangeSession session,
      @Parameters(
              paramLabel = "HOST[:PORT]",
              description = "Address of the witness (default port: " + WitnessAddress.PORT + ").")
          String host) {
    session.apply(MemberChanges.addWitness(members -> lookUp(host, members).toString()));
  }

  @Command(name = "remove", description = "Remove the witness and its vote from the cluster.")
  static void remove(@Mixin ChangeSession session) {
    session.apply(MemberChanges.removeWitness());
  }

  /**
   * Fetches the witness's certificate and returns its address with the fingerprint. Fails if the
   * number of members is odd, because such a cluster needs no witness.
   */
  public static WitnessAddress lookUp(String host, int members) {
    if (members % 2 == 1) {
      throw INVALID_INPUT.exception(
          "A cluster of %s members does not need a witness: an odd number of votes cannot tie.",
          members);
    }
    try {
      return address(host).lookUp(CONNECT_TIMEOUT_MS);
    } catch (IOException e) {
      throw INVALID_INPUT.exception(
          e, "Cannot reach the witness at '%s': %s", host, WitnessAddress.obstacle(e));
    }
  }

  /** Parses the address of a witness. */
  public static WitnessAddress address(String text) {
    try {
      return WitnessAddress.parse(text);
    } catch (IllegalArgumentException e) {
      throw INVALID_ARGUMENT.exception(e);
    }
  }
}
