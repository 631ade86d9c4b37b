package io.rulemaker.controller;

import java.util.List;

/** The effects of a step, in the order in which they must be executed. */
public record Effects(List<Effect> all) {

  public Effects {
    all = List.copyOf(all);
  }

  /** Returns the effects of one type. */
  public <E extends Effect> List<E> of(Class<E> type) {
    return all.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
