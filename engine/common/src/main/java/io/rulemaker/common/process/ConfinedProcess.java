package io.rulemaker.common.process;

import java.util.List;

/**
 * A running child JVM.
 *
 * @param gaps the protections that are unavailable on this host, each as a sentence for the
 *     operator; empty if the process is fully confined. Callers must report them.
 */
public record ConfinedProcess(Process process, List<String> gaps) {}
