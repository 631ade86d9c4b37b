package io.rulemaker.harness.lab.compare;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The latest series of each benchmark, by {@link Benchmark#id}. */
record Results(SortedMap<String, Series> series) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static Results read(Path file) throws IOException {
    String invalid = "'%s' is not a valid results file; restore it with Git".formatted(file);
    try {
      SortedMap<String, Series> series =
          JSON.readValue(file.toFile(), new TypeReference<TreeMap<String, Series>>() {});
      if (series == null) {
        throw new IOException(invalid);
      }
      return new Results(series);
    } catch (JacksonException e) {
      throw new IOException(invalid, e);
    }
  }

  void write(Path file) throws IOException {
    Files.writeString(
        file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(series) + "\n");
  }

  Optional<Series> of(Benchmark benchmark) {
    return Optional.ofNullable(series.get(benchmark.id()));
  }

  boolean hasAny(List<? extends Benchmark> benchmarks) {
    return benchmarks.stream().anyMatch(benchmark -> of(benchmark).isPresent());
  }
}
