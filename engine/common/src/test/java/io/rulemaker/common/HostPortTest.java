package io.rulemaker.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HostPortTest {
  @Test
  void recognizesAddressOfOneHost() {
    assertEquals(
        List.of("node1", "10.0.0.1", "fe80::1%none"),
        Stream.of("node1", "10.0.0.1", "fe80::1%none", "::", "0.0.0.0", "ff02::1", "10.0.0.256")
            .filter(host -> HostPort.parse(host, 1).isUnicast())
            .toList());
  }
}
