/** The threads, clocks and timers on which the member runs, and its link to systemd. */
package io.rulemaker.node.runtime;
