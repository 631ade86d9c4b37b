package io.rulemaker.scenarios.recording;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The first line of a recording.
 *
 * @param format always {@link #FORMAT}
 * @param schema the format version; a reader rejects versions newer than its own
 * @param cluster the cluster name; empty if it has none
 * @param begun the start time of the recording, in ISO 8601 format
 * @param by the program that wrote the recording
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RecordingHeader(String format, int schema, String cluster, String begun, String by) {
  /** The marker that identifies a file as a recording. */
  public static final String FORMAT = "rulemaker-recording";

  /**
   * The format version that this program writes, which is also the highest version that it can
   * read.
   */
  public static final int SCHEMA = 1;
}
