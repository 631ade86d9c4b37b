package io.rulemaker.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ElementEncoderTest {

  static Element document(int nodes, int resources) {
    Element cib = new Element("cib").set("epoch", "1");
    for (int n = 0; n < nodes; n++) {
      Element node = cib.add("node_state", "n" + n);
      for (int r = 0; r < resources; r++) {
        node.add("lrm_resource", "r" + r).set("rc-code", "7");
      }
    }
    return cib;
  }

  @Test
  void decodesWhatWasEncoded() throws CibException {
    Random random = new Random(1);
    Element cib = document(4, 10);
    for (int round = 0; round < 200; round++) {
      change(cib, random);
      Element copy = ElementDecoder.decode(ElementEncoder.encode(cib));
      assertEquals(CibWriter.write(cib), CibWriter.write(copy), "round " + round);
    }
  }

  static void change(Element cib, Random random) {
    List<Element> all = cib.findAll(any -> true);
    Element target = all.get(random.nextInt(all.size()));
    String attribute = "a" + random.nextInt(3);
    int position = random.nextInt(target.children().size() + 1);
    switch (random.nextInt(6)) {
      case 0 -> target.set(attribute, "€" + "x".repeat(random.nextInt(300)));
      case 1 -> target.set(attribute, null);
      case 2 -> target.detach();
      case 3 -> {
        if (target != cib) {
          target.detach();
          cib.insert(random.nextInt(cib.children().size() + 1), target);
        }
      }
      default -> target.insert(position, new Element("new").set(attribute, ""));
    }
  }

  @Test
  void rejectsTruncatedMessage() {
    byte[] whole = ElementEncoder.encode(document(2, 2));
    for (int length = 0; length < whole.length; length++) {
      byte[] truncated = Arrays.copyOf(whole, length);
      assertThrows(CibException.class, () -> ElementDecoder.decode(truncated));
    }
  }
}
