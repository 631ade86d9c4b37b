package io.rulemaker.cli.cluster;

import com.google.common.hash.Hashing;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.DurableFile;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.transport.identity.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Records a hash of the code with which this host has joined. A repeated {@code cluster join}
 * cannot ask the inviting host, because the invitation has ended.
 */
record JoinReceipt(Path file) {

  static JoinReceipt of(NodeConfig config) {
    return new JoinReceipt(config.key().resolveSibling(".joined"));
  }

  void write(JoinCode code) {
    try {
      DurableFile.write(file, content(code), DurableFile.Access.PRIVATE);
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    }
  }

  boolean isFor(JoinCode code) {
    try {
      return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content(code));
    } catch (IOException e) {
      throw AdminException.cannotRead(file, e);
    }
  }

  private static byte[] content(JoinCode code) {
    return Bytes.utf8(Hashing.sha256().hashBytes(Bytes.utf8(code.toString())) + "\n");
  }
}
