package io.rulemaker.common.process;

import io.rulemaker.rules.compiler.DroolsCompiler;
import io.rulemaker.rules.compiler.PolicyCompiler;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The child process of a {@link ConfinedPolicyCompiler}. It reads policy texts from standard input
 * and writes the compiled artifacts to standard output. Each message has a length prefix.
 */
final class CompilerProcess {
  private static final int MAX_MESSAGE_BYTES = 32 << 20;

  private CompilerProcess() {}

  public static void main(String[] arguments) throws IOException {
    serve(new DroolsCompiler());
  }

  /** Compiles policies until the standard input ends. */
  static void serve(PolicyCompiler compiler) throws IOException {
    DataInputStream in = new DataInputStream(System.in);
    DataOutputStream out = new DataOutputStream(System.out);
    // Discard library output, which would corrupt the protocol or fill a pipe that nobody reads.
    PrintStream errors = System.err;
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    try {
      while (true) {
        String text = new String(read(in), StandardCharsets.UTF_8);
        write(compiler.compile(List.of(text)).get(0).toBytes(), out);
      }
    } catch (EOFException e) {
      Runtime.getRuntime().halt(0);
    } catch (RuntimeException | Error e) {
      errors.println(e);
      Runtime.getRuntime().halt(1);
    }
  }

  static void write(byte[] message, DataOutputStream out) throws IOException {
    out.writeInt(message.length);
    out.write(message);
    out.flush();
  }

  static byte[] read(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MAX_MESSAGE_BYTES) {
      throw new IOException("a message has the invalid length " + length);
    }
    byte[] message = new byte[length];
    in.readFully(message);
    return message;
  }
}
