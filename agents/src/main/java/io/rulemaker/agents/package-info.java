/** Runs OCF, LSB, systemd and {@code service} resource agents on this node (chapter 10 §4). */
package io.rulemaker.agents;
