/** The tool that fences nodes and reports the fencing history. */
package io.rulemaker.tools.fencing;
