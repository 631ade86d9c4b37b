package io.rulemaker.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.PrivateFiles;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The files of a host, on which {@code cluster} commands run in this process. */
record TestHost(Path directory) {

  /** A command that is running or has exited. */
  record Run(StringWriter out, StringWriter err, CompletableFuture<Integer> exitCode) {
    static Run start(String line) {
      StringWriter out = new StringWriter();
      StringWriter err = new StringWriter();
      Console console = new Console(new PrintWriter(out), new PrintWriter(err));
      return new Run(
          out,
          err,
          CompletableFuture.supplyAsync(
              () -> Main.run(line.split(" +"), console), task -> new Thread(task).start()));
    }

    void awaitOutput(String text) {
      while (!exitCode.isDone() && !out.toString().contains(text)) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
      }
      assertTrue(out.toString().contains(text), this::toString);
    }

    Run succeeds() {
      assertEquals(ExitCodes.OK, exitCode.join(), this::toString);
      return this;
    }

    void fails(int expected, String message) {
      assertEquals(expected, exitCode.join(), this::toString);
      assertTrue(err.toString().contains(message), this::toString);
    }

    JsonNode json() throws JsonProcessingException {
      return new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .readTree(out.toString());
    }

    boolean changed() throws JsonProcessingException {
      return succeeds().json().required("changed").booleanValue();
    }
  }

  Run cluster(String arguments) {
    return Run.start("cluster " + arguments + " --config=" + config());
  }

  Path config() {
    return directory.resolve("etc/node.yaml");
  }

  Path data() {
    return directory.resolve("data");
  }

  KeyFiles keys() {
    return new KeyFiles(config().resolveSibling(KeyFiles.KEY));
  }

  PublicNodeKey key() throws IOException {
    return NodeKey.read(keys().key()).publicKey();
  }

  void wipe() throws IOException {
    PrivateFiles.delete(directory);
  }
}
