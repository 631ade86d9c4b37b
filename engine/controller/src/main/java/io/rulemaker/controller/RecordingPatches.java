package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.ElementPatch;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Replaces each configuration in a recording with an {@link ElementPatch} to the previous one, or
 * reverses that. An instance must receive all lines in order, from the start of a segment.
 */
public final class RecordingPatches {
  private @Nullable Element previous;

  /** Returns a line as it is sent. */
  public Recording compact(Recording line) {
    return replace(
        line,
        configuration -> {
          Element base = previous;
          previous = configuration.copy();
          return base != null && ElementPatch.isPortable(base, configuration)
              ? ElementPatch.between(base, configuration).edits()
              : configuration;
        });
  }

  /** Returns a line as it was recorded. */
  public Recording expand(Recording line) {
    return replace(
        line,
        received -> {
          Element configuration = received.is(ElementPatch.TAG) ? patched(received) : received;
          previous = configuration.copy();
          return configuration;
        });
  }

  private Element patched(Element edits) {
    try {
      return new ElementPatch(edits).applyTo(requireNonNull(previous).copy()).copy();
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private Recording replace(Recording line, UnaryOperator<Element> replacement) {
    if (line instanceof Recording.SegmentBegun segment) {
      previous = segment.cib().child("configuration").copy();
      return line;
    }
    Recording.StepTaken step = (Recording.StepTaken) line;
    return new Recording.StepTaken(
        step.atMs(),
        step.events().stream().map(event -> replace(event, replacement)).toList(),
        step.decisions(),
        step.ending(),
        step.disabledPolicies());
  }

  private static Event replace(Event event, UnaryOperator<Element> replacement) {
    return event instanceof Event.ConfigurationChanged change
        ? new Event.ConfigurationChanged(
            replacement.apply(change.configuration()),
            change.what(),
            change.origin(),
            change.adminEpoch())
        : event;
  }
}
