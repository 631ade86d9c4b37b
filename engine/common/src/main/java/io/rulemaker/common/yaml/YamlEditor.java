package io.rulemaker.common.yaml;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;

/**
 * Changes entries of a YAML mapping in place, at the positions that SnakeYAML reports, so that the
 * layout and the comments remain. The methods throw {@link IllegalArgumentException} if the text is
 * not valid YAML.
 */
@NullMarked
public final class YamlEditor {
  private String text;

  /** A value with the offsets of its key, of its own start, and of its end. */
  private record Entry(
      String key,
      int start,
      int keyEnd,
      int valueStart,
      int end,
      boolean mapping,
      boolean flow,
      List<Entry> children) {
    Optional<Entry> child(String name) {
      return children.stream().filter(each -> mapping && each.key.equals(name)).findFirst();
    }
  }

  public YamlEditor(String text) {
    this.text = text.lines().collect(Collectors.joining("\n", "", "\n"));
  }

  public String text() {
    return text;
  }

  /** Returns the keys of the mapping under a top-level key; empty if there is no such mapping. */
  public List<String> keys(String section) {
    return root().child(section).filter(Entry::mapping).stream()
        .flatMap(each -> each.children.stream())
        .map(Entry::key)
        .toList();
  }

  /** Sets a top-level key to a value in flow style. A new key is added at the end. */
  public YamlEditor put(String key, String value) {
    Entry root = root();
    return put(root, root.children.size(), key, value);
  }

  /** Sets a key in the mapping under a top-level key. A new key is added in alphabetical order. */
  public YamlEditor put(String section, String key, String value) {
    if (root().child(section).filter(Entry::mapping).isEmpty()) {
      put(section, root().flow ? "{}" : "");
    }
    Entry parent = root().child(section).orElseThrow();
    return put(
        parent,
        (int) parent.children.stream().takeWhile(each -> each.key.compareTo(key) < 0).count(),
        key,
        value);
  }

  private YamlEditor put(Entry parent, int index, String key, String value) {
    String assignment = value.isEmpty() ? ":" : ": " + value;
    Entry old = parent.child(key).orElse(null);
    if (old != null) {
      return replace(old, old.keyEnd, old.end, assignment);
    }
    if (parent.flow) {
      int at = text.indexOf('{', parent.valueStart) + 1;
      return splice(at, at, key + assignment + (parent.children.isEmpty() ? "" : ", "));
    }
    int indent =
        parent.children.isEmpty() ? column(parent.start) + 2 : column(parent.children.get(0).start);
    int at = nextLine(index == 0 ? parent.keyEnd : parent.children.get(index - 1).end);
    return splice(at, at, " ".repeat(indent) + key + assignment + "\n");
  }

  /** Removes a top-level key, if it exists. */
  public YamlEditor remove(String key) {
    return remove(root(), key);
  }

  /** Removes a key from the mapping under a top-level key, if it exists. */
  public YamlEditor remove(String section, String key) {
    return root().child(section).map(parent -> remove(parent, key)).orElse(this);
  }

  private YamlEditor remove(Entry parent, String key) {
    Entry old = parent.child(key).orElse(null);
    if (old == null) {
      return this;
    }
    if (!parent.flow) {
      return replace(old, lineStart(old.start), nextLine(old.end), "");
    }
    int index = parent.children.indexOf(old);
    return index + 1 < parent.children.size()
        ? replace(old, old.start, parent.children.get(index + 1).start, "")
        : replace(
            old, index == 0 ? old.start : parent.children.get(index - 1).end, parent.end - 1, "");
  }

  /** Replaces a range of an entry, and moves the comments inside it to lines before the entry. */
  private YamlEditor replace(Entry entry, int from, int to, String replacement) {
    int line = lineStart(Math.min(from, entry.start));
    int last = Math.max(from, Math.min(to, lineStart(Math.max(entry.end, to - 1))));
    String comments =
        text.substring(from, last)
            .lines()
            .filter(each -> each.startsWith("#") || each.contains(" #"))
            .map(
                each ->
                    " ".repeat(column(entry.start))
                        + each.substring(each.startsWith("#") ? 0 : each.indexOf(" #") + 1)
                        + "\n")
            .collect(Collectors.joining());
    return splice(from, to, replacement).splice(line, line, comments);
  }

  private YamlEditor splice(int from, int to, String replacement) {
    text = text.substring(0, from) + replacement + text.substring(to);
    return this;
  }

  private int lineStart(int offset) {
    return Math.max(text.startsWith("\uFEFF") ? 1 : 0, text.lastIndexOf('\n', offset - 1) + 1);
  }

  private int nextLine(int end) {
    return text.indexOf('\n', end - 1) + 1;
  }

  private int column(int offset) {
    return offset - lineStart(offset);
  }

  private int offset(Mark mark) {
    return text.offsetByCodePoints(0, mark.getIndex());
  }

  private Entry root() {
    try {
      Iterator<Event> events = new Yaml().parse(new StringReader(text)).iterator();
      while (events.hasNext()) {
        if (events.next() instanceof MappingStartEvent first) {
          return read(first, first, events);
        }
      }
      throw new IllegalArgumentException("the file has no keys");
    } catch (YAMLException e) {
      throw new IllegalArgumentException(
          "invalid YAML: " + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
    }
  }

  private Entry read(Event key, Event value, Iterator<Event> events) {
    List<Entry> children = new ArrayList<>();
    boolean mapping = value instanceof MappingStartEvent;
    boolean flow = value instanceof CollectionStartEvent collection && collection.isFlow();
    int end = offset(value.getEndMark());
    if (value instanceof CollectionStartEvent) {
      Event next = events.next();
      for (; !(next instanceof CollectionEndEvent); next = events.next()) {
        children.add(read(next, mapping ? events.next() : next, events));
      }
      end = flow ? offset(next.getEndMark()) : children.get(children.size() - 1).end;
    }
    return new Entry(
        key instanceof ScalarEvent name ? name.getValue() : "",
        offset(key.getStartMark()),
        offset(key.getEndMark()),
        offset(value.getStartMark()),
        end,
        mapping,
        flow,
        children);
  }
}
