package io.rulemaker.membership.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.ConfigurationStore.StoreException;
import io.rulemaker.controller.port.MemberDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests that writes to a full disk are as safe against crashes as other writes. */
class ReservedSpaceTest {
  private final Directory directory = new Directory();
  private final List<String> warnings = new ArrayList<>();

  private static final class Directory implements StoreDirectory {
    final Map<String, byte[]> files = new TreeMap<>();
    boolean full;
    boolean tears;

    @Override
    public List<String> list() {
      return List.copyOf(files.keySet());
    }

    @Override
    public byte[] read(String name) {
      return files.get(name);
    }

    @Override
    public long size(String name) {
      return files.getOrDefault(name, new byte[0]).length;
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
      if (full) {
        throw new IOException("no space left on device");
      }
      files.put(name, content);
    }

    @Override
    public void overwrite(String name, byte[] content) throws IOException {
      System.arraycopy(content, 0, files.get(name), 0, tears ? 100 : content.length);
      if (tears) {
        throw new IOException("power failure");
      }
    }

    @Override
    public void rename(String name, String newName) {
      files.put(newName, files.remove(name));
    }

    @Override
    public void delete(String name) {
      files.remove(name);
    }
  }

  private FileConfigurationStore store() {
    return new FileConfigurationStore(directory, warnings::add);
  }

  private static MemberDocument document(long term) {
    return new MemberDocument(term, term, new Element("cib").set("validate-with", "pacemaker-4.0"));
  }

  @Test
  void tornWriteDamagesNoVersion() throws Exception {
    store().store(document(1));
    directory.full = true;
    for (long term = 2; term < 8; term++) {
      MemberDocument next = document(term);
      directory.tears = true;
      assertThrows(StoreException.class, () -> store().store(next));

      MemberDocument loaded = store().load().orElseThrow();
      assertEquals(term - 1, loaded.writtenIn());
      assertFalse(loaded.recovering());
      directory.tears = false;
      store().store(next);
    }
    assertEquals(List.of(), warnings);
  }

  @Test
  void keepsVoteIfVersionInReservedSpaceIsCorrupt() throws Exception {
    store().store(document(1));
    directory.full = true;
    store().store(document(2));

    directory.files.get("cib-2-2.xml")[150] ^= 1;

    MemberDocument loaded = store().load().orElseThrow();
    assertEquals(List.of(2L, 1L), List.of(loaded.promised(), loaded.writtenIn()));
    assertTrue(loaded.recovering());
  }

  @Test
  void storesVoteWithoutConfiguration() throws Exception {
    store().store(new MemberDocument(1, 0, null));
    directory.full = true;

    store().store(new MemberDocument(2, 0, null));

    assertEquals(new MemberDocument(2, 0, null), store().load().orElseThrow());
  }

  @Test
  void neverReusesTheBaseOfTheNewestVersion() throws Exception {
    FileConfigurationStore store = store();
    for (int term = 1; term <= 3; term++) {
      store.store(large(term));
    }
    directory.files.keySet().removeIf(name -> name.startsWith("reserve"));
    directory.full = true;
    directory.tears = true;

    assertThrows(StoreException.class, () -> store.store(large(4)));

    assertEquals(3, store().load().orElseThrow().writtenIn());
  }

  private static MemberDocument large(long term) {
    MemberDocument document = document(term);
    for (int i = 0; i < 1_200; i++) {
      document.requireCib().add("primitive", "r" + i);
    }
    return document;
  }
}
