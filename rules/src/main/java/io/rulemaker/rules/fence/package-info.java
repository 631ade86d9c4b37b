/**
 * Facts and conclusions of the FENCE phase, which decides which nodes can and must be fenced or
 * unfenced, and which actions wait for that.
 */
package io.rulemaker.rules.fence;
