package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;

/**
 * Forwards events to several listeners in order. Scores go only to the first listener that requests
 * them.
 */
public final class ListenerChain implements SimulationListener {
  private final List<SimulationListener> listeners;

  public ListenerChain(SimulationListener... listeners) {
    this.listeners = List.of(listeners);
  }

  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    listeners.forEach(listener -> listener.current(cluster, time));
  }

  @Override
  public void modifying() {
    listeners.forEach(SimulationListener::modifying);
  }

  @Override
  public void modified(String line) {
    listeners.forEach(listener -> listener.modified(line));
  }

  @Override
  public void modificationsDone(Cluster cluster, EffectiveTime time) {
    listeners.forEach(listener -> listener.modificationsDone(cluster, time));
  }

  @Override
  public void input(Element cib) {
    listeners.forEach(listener -> listener.input(cib));
  }

  @Override
  public ScoreListener scheduling() {
    ScoreListener chosen = ScoreListener.NONE;
    for (SimulationListener listener : listeners) {
      ScoreListener offered = listener.scheduling();
      chosen = chosen == ScoreListener.NONE ? offered : chosen;
    }
    return chosen;
  }

  @Override
  public void decided(Decision decision) {
    listeners.forEach(listener -> listener.decided(decision));
  }

  @Override
  public void executing() {
    listeners.forEach(SimulationListener::executing);
  }

  @Override
  public void executed(GraphAction action, String line) {
    listeners.forEach(listener -> listener.executed(action, line));
  }

  @Override
  public void executionNote(String line) {
    listeners.forEach(listener -> listener.executionNote(line));
  }

  @Override
  public void revised(Cluster cluster, EffectiveTime time) {
    listeners.forEach(listener -> listener.revised(cluster, time));
  }

  @Override
  public void error(String line) {
    listeners.forEach(listener -> listener.error(line));
  }
}
